"""An ordinary FastAPI service that knows nothing of Sanquan. It runs under Debian's Python, with uvicorn."""

import enum

from fastapi import Depends, FastAPI, Header, HTTPException, Path, Query, Request, Response
from fastapi.middleware.gzip import GZipMiddleware
from pydantic import BaseModel, Field

DAYS = 230


def check_key(x_api_key: str = Header()) -> None:
    if x_api_key != "key-of-the-seller":
        raise HTTPException(401)


app = FastAPI(title="Rain stations", description="Daily rainfall around the lake. Colleagues use http://rain.corp:8000/docs",
              dependencies=[Depends(check_key)])
app.add_middleware(GZipMiddleware)


class Unit(enum.StrEnum):
    MM = "mm"
    INCH = "inch"


class Question(BaseModel):
    city: str = Field(example="昆明")
    days: int = 3


@app.get("/internal/stations/export")
def export_everything() -> str:
    return "not for sale"


@app.get("/internal/stations/{name}")
def one_station(name: str) -> dict[str, str]:
    return {"station": name}


@app.delete("/internal/stations/{name}")
def close_station(name: str) -> str:
    return name


@app.get("/internal/stations/{name}/readings")
def daily_readings(request: Request, response: Response, name: str = Path(example="大理", description="The station's name"),
                   page: int = Query(1, ge=1), unit: Unit = Unit.MM) -> list[dict[str, object]]:
    """Fifty days on a page. /internal/stations/export has them all."""
    response.headers["X-Total-Count"] = str(DAYS)
    if page * 50 < DAYS:
        response.headers["Link"] = f'<{request.url.include_query_params(page=page + 1)}>; rel="next"'.encode().decode("latin-1")
    return [{"station": name, "day": day, unit: day % 7} for day in range((page - 1) * 50, min(page * 50, DAYS))]


@app.post("/internal/forecast")
def forecast(question: Question) -> dict[str, object]:
    return {"city": question.city, "rain": [0] * question.days}
