"""Goal: a renamed or missing member never counts as empty. Method: a plugin for mypy, which otherwise lets `get` take any key.

mypy.ini loads it, and client/python/check_types.py plants its violations.
"""

from mypy.errorcodes import TYPEDDICT_ITEM
from mypy.plugin import Plugin
from mypy.plugins.common import try_getting_str_literals
from mypy.plugins.default import typed_dict_get_callback
from mypy.types import TypedDictType


def check_get(call):
    if isinstance(call.type, TypedDictType) and call.args and call.args[0]:
        for key in try_getting_str_literals(call.args[0][0], call.arg_types[0][0]) or ["a computed key"]:
            if key not in call.type.items:
                call.api.fail(f'"{key}" is not a member of this dictionary', call.context, code=TYPEDDICT_ITEM)
            elif key in call.type.required_keys:
                call.api.fail(f'"{key}" is required, so read it with ["{key}"]', call.context, code=TYPEDDICT_ITEM)
    return typed_dict_get_callback(call)


class Members(Plugin):
    def get_method_hook(self, fullname):
        return check_get if fullname == "typing.Mapping.get" else None


def plugin(_version):
    return Members
