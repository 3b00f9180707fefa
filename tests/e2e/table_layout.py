"""Where a LevelDB table keeps its filter. LevelDB's doc/table_format.md describes the format."""

from collections.abc import Iterator

FOOTER = 48
FILTER_NAME = b"filter.leveldb.BuiltinBloomFilter2"


def varints(data: bytes) -> Iterator[int]:
    value = shift = 0
    for byte in data:
        value |= (byte & 0x7F) << shift
        shift += 7
        if byte < 0x80:
            yield value
            value = shift = 0


def filter_span(table: bytes) -> range:
    """The filter and the block that names it. The records lie before them, and the index follows."""
    names, _, index, *_ = varints(table[-FOOTER:])
    return range(next(varints(table[names:index].partition(FILTER_NAME)[2])), index)
