components:
  schemas:
    AnyAnswer:
      description: What can be read of a node's answer without knowing its route.
      type: object
      properties:
        stamp: {$ref: "../../docs/openapi.yaml#/components/schemas/Stamp"}
