# openapi-python-client drops the answers whose media type it does not know.
content_type_overrides:
  application/vnd.sanquan.voucher: application/octet-stream
  application/vnd.sanquan.trade-voucher: application/octet-stream
  application/vnd.sanquan.trust: application/octet-stream
  application/vnd.sanquan.consistency: application/octet-stream
  application/x-protobuf: application/octet-stream
  application/vnd.sanquan.bundle: application/octet-stream
  application/x-ndjson: text/plain
