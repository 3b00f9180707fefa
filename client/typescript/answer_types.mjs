// Declares one type for each schema and `title` of docs/openapi.yaml, under the names that C++ and Python use too.
// The document describes a message such as Money as a sender may write it. These types describe it as a node does.

/**
 * @typedef {{ $ref?: string, title?: string, type?: string | string[], enum?: unknown[], items?: Schema,
 *   allOf?: Schema[], oneOf?: Schema[], properties?: Record<string, Schema>, required?: string[],
 *   additionalProperties?: Schema | boolean }} Schema
 */

// Protobuf cannot say that a nested message is always set, but the rules store none of these records without it.
const ALWAYS_SET =
  /Record\.terms$|^(DatasetRecord\.dataset|DepositRecord\.price|HostServiceRecord\.service|(Organisation|Genesis)\w+\.name)$/;

/** @param {Schema} schema @returns {string} */
const nameOf = (schema) => schema.$ref?.split("/").pop() ?? schema.title ?? shapeOf(schema);

/** @param {Schema} schema @param {(member: string) => boolean} [isWritten] @returns {string} */
function shapeOf(schema, isWritten) {
  const { type = "unknown", properties, additionalProperties: others } = schema;
  if (schema.allOf) return `(${schema.allOf.map(nameOf).join(" & ")})`;
  if (properties) {
    const members = Object.entries(properties).map(
      ([name, one]) => `"${name}"${schema.required?.includes(name) || isWritten?.(name) ? "" : "?"}: ${nameOf(one)}`,
    );
    return `{ ${members.join("; ")} }`;
  }
  if (schema.items) return `${nameOf(schema.items)}[]`;
  if (type === "object") return `Record<string, ${typeof others === "object" ? nameOf(others) : "unknown"}>`;
  const choices = schema.oneOf?.map(nameOf) ?? schema.enum?.map((value) => JSON.stringify(value));
  return `(${(choices ?? [type].flat().map((one) => one.replace("integer", "number"))).join(" | ")})`;
}

/** @param {unknown} node @returns {[string, Schema][]} */
function titled(node) {
  if (!node || typeof node !== "object") return [];
  const inner = Object.entries(node).flatMap(([key, value]) => (/^examples?$/.test(key) ? [] : titled(value)));
  const { title } = /** @type {Schema} */ (node);
  return typeof title === "string" ? [[title, node], ...inner] : inner;
}

/**
 * @param {{ paths: object, components: { schemas: Record<string, Schema> } }} document
 * @param {Set<string>} written the fields that a node writes even when they are empty, such as "Money.amount"
 */
export function answerTypes({ paths, components }, written) {
  return [...new Map([...titled([paths, components]), ...Object.entries(components.schemas)])].map(([name, schema]) => {
    const isWritten = (member = "") =>
      ALWAYS_SET.test(`${name}.${member}`) || (!schema.required && written.has(`${name}.${member}`));
    return `export type ${name} = ${shapeOf(schema, isWritten)};`;
  });
}
