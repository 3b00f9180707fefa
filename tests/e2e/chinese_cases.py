"""With --lang zh, a mistake is explained in Chinese, whichever layer notices it. The real program meets each kind of mistake."""

import json
import re

from manual import block
from network import expect
from plan_cases import MISTAKES, terminal
from ports import free_ports

# Names and commands stay in Latin letters, but none of them needs these words.
ENGLISH = re.compile(r"(?i)(?<![\w/.=-])(?:the|an?|is|are|not|no|of|must|cannot|has|expected|and|or|at|while|refused|error) [\w'\"]")
FILES = {
    "rain.csv": "day,mm\n1,2\n",
    "schema.json": '{"fields": [{"name": "day", "type": "colour"}]}',
    "cut.json": '{"operations": [',
    "field.json": '{"as": "regulator", "operations": [{"colour": 1}]}',
    "open.toml": 'name = "net\n',
    "curly.toml": "name = “net”\n",
}
OFFLINE = {
    "network plan --check open.toml": "右引号",
    "network plan --check curly.toml": "中文引号",
    "network create --dir other --validators 2": "无法容错",
    "inspect rain.csv --schema schema.json": "无法识别",
    "submit absent.json": "无法读取",
    "submit cut.json": "JSON 不完整",
    "buy X --as regulator -o x --limit-rate fast": "请填写大小",
    "asset list --node nowhere": "配置中没有节点",
    "asset list": "连接被拒绝",
}
ONLINE = {
    "submit field.json": "没有该字段",
    "get '/v1/assets?colour=red'": "无法识别查询参数“colour”",
    "report alerts --as data-exchange": "可以查看预警",
    "journal --as regulator --code NONSENSE": "拒绝代码的名称",
    "org grant-role --as data-exchange --organisation regulator --role LEADING_GROUP": "领导小组的提案",
}


def chinese_messages(bin_dir):
    """Plans, files, options, the system, a node and a receipt all refuse in Chinese."""
    with terminal(bin_dir) as (root, run):
        def explained(command, words):
            said = run(f"sanquan --profile net --lang zh {command}", refused=words)
            expect(f"{command} says nothing in English: {said}", not ENGLISH.search(said))

        for name, text in FILES.items():
            (root / name).write_text(text)
        run(f"sanquan network create --dir net --validators 1 --kind demo --base-port {free_ports(8)[0]}")
        example = block("reference/plan.md", "Example", "toml")
        for right, wrong, _ in MISTAKES:
            (root / "plan.toml").write_text(example.replace(right, wrong, 1))
            explained("network plan --check plan.toml", "plan.toml:")
        for command, words in OFFLINE.items():
            explained(command, words)
        advised = re.search(r"下一步：sanquan ([a-z ]+)", run("sanquan --profile net --lang zh asset list", refused="下一步"))
        run("sanquan network start --dir net")
        run(f"sanquan --profile net {advised[1]}")
        for command, words in ONLINE.items():
            explained(command, words)
        answer = json.loads(run("sanquan --profile net --lang zh --json report alerts --as data-exchange || true"))
        expect(f"programs read the node's own words: {answer}", answer["error"]["detail"].startswith("only auditors"))


CASES = [chinese_messages]
