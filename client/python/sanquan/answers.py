"""The node's answers as typed dictionaries, one for each schema and `title` of docs/openapi.yaml, such as `OrderAnswer`.

Only type checkers read the generated answer_types.pyi. At run time, each of these names is a plain dictionary type.
"""

import typing

if typing.TYPE_CHECKING:
    from .answer_types import *  # noqa: F403
else:
    def __getattr__(name):
        if not name[:1].isupper():
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return dict[str, typing.Any]
