/**
 * A minimal protobuf codec. A schema maps each field number to a name, a type and, for a repeated field, "many". The
 * types are bytes, string, bool, int (numbers below 2^53, such as revisions), id (64-bit IDs, as BigInt), or the schema
 * of a nested message.
 *
 * @typedef {"bytes" | "string" | "bool" | "int" | "id"} Scalar
 * @typedef {{[number: number]: [string, Scalar | Schema, "many"?]}} Schema
 */

const VARINT = 0;
const FIXED64 = 1;
const LENGTH = 2;
const FIXED32 = 5;

const text = new TextEncoder();
const strings = new TextDecoder();
const NOTHING = new Uint8Array();

/**
 * Encodes all fields that are set, including zeros, because a comparison depends on the field's presence.
 *
 * @param {Schema} schema @param {any} message @returns {Uint8Array}
 */
export function encode(schema, message) {
  /** @type {(number | Uint8Array)[]} */
  const parts = [];
  for (const [number, [name, type, many]] of Object.entries(schema)) {
    const value = message[name];
    if (value === undefined || value === null) continue;
    for (const one of many ? value : [value]) {
      const bytes = content(type, one);
      varint(parts, BigInt((Number(number) << 3) | (bytes ? LENGTH : VARINT)));
      if (bytes) {
        varint(parts, BigInt(bytes.length));
        parts.push(bytes);
      } else {
        varint(parts, BigInt(one));
      }
    }
  }
  return joined(parts);
}

/** @param {Scalar | Schema} type @param {any} value @returns {Uint8Array | null} null for a number */
function content(type, value) {
  if (type === "bytes") return value;
  if (type === "string") return text.encode(value);
  return typeof type === "object" ? encode(type, value) : null;
}

/** @param {(number | Uint8Array)[]} parts @param {bigint} value */
function varint(parts, value) {
  let rest = BigInt.asUintN(64, value);
  while (rest > 127n) {
    parts.push(Number(rest & 127n) | 128);
    rest >>= 7n;
  }
  parts.push(Number(rest));
}

/** @param {(number | Uint8Array)[]} parts */
function joined(parts) {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + (typeof part === "number" ? 1 : part.length), 0));
  let at = 0;
  for (const part of parts) {
    if (typeof part === "number") all[at++] = part;
    else {
      all.set(part, at);
      at += part.length;
    }
  }
  return all;
}

/**
 * Decodes a message. Missing fields get their default: zero, empty, or null for a message.
 *
 * @param {Schema} schema @param {Uint8Array} bytes @returns {any}
 */
export function decode(schema, bytes) {
  const message = defaults(schema);
  for (const [number, value] of fields(bytes)) {
    const field = schema[number];
    if (!field) continue;
    const [name, type, many] = field;
    const read = converted(type, value);
    if (many) message[name].push(read);
    else message[name] = read;
  }
  return message;
}

/** @param {Schema} schema */
function defaults(schema) {
  /** @type {any} */
  const message = {};
  for (const [name, type, many] of Object.values(schema)) {
    if (many) message[name] = [];
    else if (typeof type === "object") message[name] = null;
    else message[name] = { bytes: NOTHING, string: "", bool: false, int: 0, id: 0n }[type];
  }
  return message;
}

/** @param {Scalar | Schema} type @param {bigint | Uint8Array} value */
function converted(type, value) {
  if (value instanceof Uint8Array) {
    if (type === "bytes") return value;
    return typeof type === "object" ? decode(type, value) : strings.decode(value);
  }
  if (type === "bool") return value !== 0n;
  return type === "id" ? value : Number(BigInt.asIntN(64, value));
}

/**
 * Iterates over the fields of a message without a schema, yielding each field number and its raw value.
 *
 * @param {Uint8Array} bytes @returns {Generator<[number, bigint | Uint8Array]>}
 */
export function* fields(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  const number = () => {
    let value = 0;
    for (let shift = 1; shift < 2 ** 49; shift *= 128) {
      const byte = view.getUint8(at++);
      value += (byte & 127) * shift;
      if (byte < 128) return BigInt(value);
    }
    let large = BigInt(value);
    for (let shift = 49n; shift < 70n; shift += 7n) {
      const byte = view.getUint8(at++);
      large |= BigInt(byte & 127) << shift;
      if (byte < 128) return BigInt.asUintN(64, large);
    }
    throw new RangeError("varint exceeds 64 bits");
  };
  while (at < bytes.length) {
    const tag = Number(number());
    if (tag < 8) throw new RangeError("invalid field number 0");
    const kind = tag & 7;
    if (kind === VARINT) {
      yield [tag >>> 3, number()];
    } else if (kind === FIXED64 || kind === FIXED32) {
      const value = kind === FIXED64 ? view.getBigUint64(at, true) : BigInt(view.getUint32(at, true));
      at += kind === FIXED64 ? 8 : 4;
      yield [tag >>> 3, value];
    } else if (kind === LENGTH) {
      const length = Number(number());
      if (at + length > bytes.length) throw new RangeError("field is longer than its message");
      yield [tag >>> 3, bytes.subarray(at, (at += length))];
    } else {
      throw new RangeError("unknown wire type");
    }
  }
}
