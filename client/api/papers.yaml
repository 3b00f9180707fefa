openapi: 3.1.0
info:
  title: Papers that travel with a task
  description: What client/portal stores and answers. docs/reference/papers.md has the routes.
  version: "1"
components:
  schemas:
    Paper:
      required: [topic, sender, name, file, type, bytes, note, status, reason, kept, received_ms, expires_ms, opened]
      properties:
        topic: {type: string}
        sender: {type: string}
        name: {type: string}
        file: {type: string}
        type: {type: string}
        bytes: {type: integer}
        note: {type: string}
        status: {type: string, enum: [waiting, taken, refused, withdrawn]}
        reason: {type: string}
        kept: {type: boolean}
        received_ms: {$ref: "../../docs/openapi.yaml#/components/schemas/Number64"}
        expires_ms: {$ref: "../../docs/openapi.yaml#/components/schemas/Number64"}
        opened: {type: array, items: {$ref: "#/components/schemas/PaperOpening"}}
    PaperOpening:
      required: [organisation, time_ms]
      properties:
        organisation: {type: string}
        time_ms: {$ref: "../../docs/openapi.yaml#/components/schemas/Number64"}
    PaperList:
      required: [papers]
      properties:
        papers: {type: array, items: {$ref: "#/components/schemas/Paper"}}
