// Is an event in a log? node check-proof.mjs <proof> <public key of the log>
// In place of a proof it takes a member's payment record for a lender, which holds its own proof.
// Needs nothing but Node. docs/reference/log-format.md explains the format.
import { createHash, createPublicKey, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';

const [file, logKey] = process.argv.slice(2);
const text = readFileSync(file, 'utf8').trimStart();
const record = text.startsWith('{') ? JSON.parse(text) : undefined;
const [head, tree, signatures] = (record?.proof ?? text.replaceAll('\r\n', '\n')).split('\n\n');
const [, extra, index, ...path] = head.split('\n').map((line) => line.split(' ').at(-1));
const [origin, size, root] = tree.split('\n');
const sha256 = (...parts) =>
  createHash('sha256')
    .update(Buffer.concat(parts.map((part) => Buffer.from(part))))
    .digest();

// 1. The log signed this tree. The key's name is left out: it changes when the log is moved, and the key does not.
const x = Buffer.from(logKey.split('+').slice(2).join('+'), 'base64').subarray(1).toString('base64url');
const key = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
const signature = Buffer.from(signatures.trim().split(' ').at(-1), 'base64').subarray(4);
const isSigned = verify(null, Buffer.from(`${tree}\n`), key, signature);

// 2. The event is a leaf, and the path leads from it to the root.
const event = Buffer.from(extra, 'base64').toString();
const seam = event.indexOf('},{"data":') + 1;
let node = sha256([0], sha256(event.slice(1, seam)), sha256(event.slice(seam + 1, -1)));
let at = Number(index);
let last = Number(size) - 1;
for (const sibling of path.map((hash) => Buffer.from(hash, 'base64'))) {
  while (last > 0 && at % 2 === 0 && at === last) [at, last] = [at / 2, last / 2];
  node = at % 2 === 1 ? sha256([1], sibling, node) : sha256([1], node, sibling);
  [at, last] = [Math.floor(at / 2), Math.floor(last / 2)];
}
const isInIt = last === 0 && node.toString('base64') === root;

// 3. A payment record states what its event does.
const { type, data } = Object.assign({}, ...JSON.parse(event));
const isTheSame =
  !record ||
  (type === 'PaymentRecordIssued' &&
    JSON.stringify(record.figures) === JSON.stringify(data.figures) &&
    sha256(JSON.stringify(record.identity)).toString('hex') === data.identityHash);

const isProven = isSigned && isInIt && isTheSame;
const proven = record ? `this payment record of ${record.identity.member}.` : `this event:\n${event}`;
console.log(isProven ? `${origin} has signed for ${proven}` : 'This proves nothing.');
if (isProven && !origin.startsWith(`${logKey.split('+')[0]}/`))
  console.error('Note: the log has another id than your key names. It was moved, or this is from a copy of it.');
process.exitCode = isProven ? 0 : 2;
