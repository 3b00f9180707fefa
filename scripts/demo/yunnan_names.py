"""The vocabulary of the invented market. Only the places are real."""

import re

from .market import Name

PLACES = (
    Name("昆明市", "Kunming"),
    Name("曲靖市", "Qujing"),
    Name("玉溪市", "Yuxi"),
    Name("保山市", "Baoshan"),
    Name("昭通市", "Zhaotong"),
    Name("丽江市", "Lijiang"),
    Name("普洱市", "Pu'er"),
    Name("临沧市", "Lincang"),
    Name("楚雄州", "Chuxiong"),
    Name("红河州", "Honghe"),
    Name("文山州", "Wenshan"),
    Name("西双版纳州", "Xishuangbanna"),
    Name("大理州", "Dali"),
    Name("德宏州", "Dehong"),
    Name("怒江州", "Nujiang"),
    Name("迪庆州", "Diqing"),
)

THEMES = {
    "tourism": Name("旅游", "Tourism"),
    "transport": Name("交通", "Transport"),
    "forestry": Name("林业", "Forestry"),
    "energy": Name("能源", "Energy"),
}

# What public bodies list in the catalogue, and how often they update it.
PUBLIC_DATA = {
    "tourism": (
        (Name("景区实时客流", "live visitor counts at scenic sites"), "R/PT1S"),
        (Name("星级饭店入住率", "star-rated hotel occupancy"), "R/P1D"),
        (Name("旅行社名录", "travel agency directory"), "R/P1M"),
        (Name("节假日旅游收入统计", "holiday tourism revenue"), "R/P3M"),
        (Name("乡村旅游接待人次", "rural tourism visits"), "R/P1M"),
    ),
    "transport": (
        (Name("公交车辆实时位置", "live bus locations"), "R/PT1S"),
        (Name("高速公路收费站车流量", "expressway toll station traffic"), "R/P1D"),
        (Name("公路施工与封闭信息", "roadworks and road closures"), "R/P1D"),
        (Name("客运班线时刻表", "coach timetables"), "R/P1W"),
        (Name("公路货运量统计", "road freight volumes"), "R/P1M"),
    ),
    "forestry": (
        (Name("森林火险实时监测数据", "live forest fire risk readings"), "R/PT1S"),
        (Name("森林覆盖率与蓄积量", "forest cover and timber stock"), "R/P1Y"),
        (Name("林业有害生物监测记录", "forest pest surveys"), "R/P1M"),
        (Name("古树名木名录", "register of heritage trees"), "R/P1Y"),
        (Name("自然保护地野生动物观测记录", "wildlife sightings in protected areas"), "R/P1W"),
    ),
    "energy": ((Name("水电与光伏发电量", "hydro and solar power output"), "R/P1D"),),
}

# What companies collect and sell outright.
COMPANY_DATA = {
    "tourism": (
        Name("民宿预订趋势", "guesthouse booking trends"),
        Name("游客消费统计", "visitor spending"),
        Name("自驾游线路热度", "popular road trip routes"),
    ),
    "transport": (
        Name("冷链运输时效", "cold-chain delivery times"),
        Name("停车场周转率", "car park turnover"),
        Name("充电站利用率", "charging station usage"),
    ),
    "forestry": (
        Name("野生菌收购价格", "wild mushroom prices"),
        Name("核桃产量调查", "walnut harvest survey"),
        Name("林业碳汇测算数据", "forest carbon estimates"),
    ),
}

# Each buyer's name joins a brand and a line of business.
BRANDS = (
    Name("山茶", "Camellia"),
    Name("杜鹃", "Azalea"),
    Name("龙胆", "Gentian"),
    Name("报春", "Primrose"),
    Name("玉兰", "Magnolia"),
    Name("百合", "Lily"),
)
BUSINESSES = (
    Name("数据科技", "Data Technology"),
    Name("信息咨询", "Consulting"),
    Name("规划设计", "Planning"),
    Name("风险管理", "Risk Management"),
)

# These companies appear only in the suspicious trades.
SUSPECTS = tuple(Name(zh, en) for zh, en in zip("甲乙丙丁戊己庚辛壬癸", "ABCDEFGHIJ", strict=True))


def slug(text: str) -> str:
    return re.sub("[^a-z0-9]+", "-", text.lower().replace("'", ""))


def invented(zh: str, en: str) -> Name:
    """An organisation's name carries the label, so that no screen or export mistakes it for a real one."""
    return Name(f"{zh}（虚构）", f"{en} (invented)")
