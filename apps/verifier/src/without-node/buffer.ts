// Provides Node's `Buffer` in a browser, from the npm package "buffer". That package lacks the encoding base64url, so
// this file adds it. For reading, the package's base64 decoder is enough, since it accepts both alphabets.
import { Buffer } from 'buffer';

const from = Buffer.from.bind(Buffer) as (...args: unknown[]) => Buffer;
const { toString } = Buffer.prototype as { toString: (this: Buffer, ...args: unknown[]) => string };

Object.assign(Buffer, {
  from: (value: unknown, encoding: unknown, length: unknown) =>
    from(value, encoding === 'base64url' ? 'base64' : encoding, length),
});

Object.assign(Buffer.prototype, {
  toString(this: Buffer, ...args: unknown[]): string {
    if (args[0] !== 'base64url') return toString.apply(this, args);
    return toString.call(this, 'base64').replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  },
});

export { Buffer };
