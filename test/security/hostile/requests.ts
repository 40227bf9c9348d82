import * as fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { requestsAbout } from '../permissions/requests';
import type { Named } from '../permissions/samples';

/** A POST of somebody who means no good, or whose program is broken. */
export interface Hostile {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

const texts = [
  ...['', '\u0000', '\ud800', '\u202e', '2026-02-30', '2026-02-30T25:61:00Z', '9'.repeat(400), '-0', '1e999', 'NaN'],
  ...['__proto__', '../../etc/passwd', "' OR 1=1 --", 'x'.repeat(20_000)],
];
const values = [...texts, null, true, 0, -1, 2 ** 53, 1e308, [], [[]], {}, { constructor: {} }];

const json = (value: unknown, headers: Hostile['headers'] = {}): Hostile => ({
  path: '/graphql',
  headers: { 'content-type': 'application/json', ...headers },
  body: Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)),
});

/** Copies a nested value, and replaces one of its innermost values. The random number `position` chooses which one. */
function replaceOneValue(whole: unknown, position: number, replacement: unknown): unknown {
  const names = typeof whole === 'object' && whole !== null ? Object.keys(whole) : [];
  if (names.length === 0) return replacement;
  const parts = whole as Record<string, unknown>;
  const name = names[position % names.length]!;
  const part = replaceOneValue(parts[name], Math.floor(position / names.length), replacement);
  return Array.isArray(whole) ? [part] : { ...parts, [name]: part };
}

const anyPosition = fc.nat(2 ** 30);

/**
 * Valid mutations that are broken in one of three ways: a value is replaced, bytes are overwritten, or the end is cut.
 */
function brokenMutations(named: Named): Arbitrary<Hostile>[] {
  // Mutations that could sign the sender out are left out.
  const sound = requestsAbout(named, 'hostile')[0].filter(({ name }) => !/^signOutEverywhere|LostPhone$/.test(name));
  const whole = fc.constantFrom(...sound);
  return [
    fc
      .tuple(whole, anyPosition, fc.constantFrom(...values))
      .map(([{ query, variables }, position, replacement]) =>
        json({ query, variables: replaceOneValue(variables, position, replacement) }),
      ),
    fc.tuple(whole, anyPosition, fc.uint8Array({ minLength: 1, maxLength: 4 })).map(([mutation, position, bytes]) => {
      const broken = json(mutation);
      broken.body.set(bytes, position % (broken.body.length - 4));
      return broken;
    }),
    fc.tuple(whole, anyPosition).map(([mutation, position]) => {
      const { body, ...rest } = json(mutation);
      return { ...rest, body: body.subarray(0, position % body.length) };
    }),
  ];
}

const tokens =
  '{ } ( ) [ ] : $a ! ... on fragment query mutation subscription me association __schema a " """ \\u @include(if:$a) # 1e999 &';
const randomTokens = fc
  .array(fc.constantFrom(...tokens.split(' ')), { maxLength: 40 })
  .map((words) => json({ query: words.join(' ') }));

const question = { query: '{ me { roles } }' };
const header = fc.constantFrom(
  'accept',
  'content-type',
  'jointly-association',
  'jointly-at-least',
  'cookie',
  'if-none-match',
);
const oddHeaders = fc
  .tuple(header, fc.string({ unit: 'grapheme-ascii', maxLength: 60 }))
  .map(([name, value]) => json(question, { [name]: value }));

const claims = fc.oneof(fc.json(), fc.constantFrom('{"alg":"none"}', '{"alg":"EdDSA","crit":["x"],"x":1}'));
const forgedTokens = fc.array(claims, { minLength: 1, maxLength: 5 }).map((parts) => {
  const token = parts.map((part) => Buffer.from(part).toString('base64url')).join('.');
  return json(question, { authorization: `Bearer ${token}` });
});

const fields = ['do', 'then', 'code', 'quantity.value', 'decisions.0.verdict', '__proto__.roles', 'a.b', 'a'];
const verbs = ['registerDemand', 'enterPayments', 'decide', 'constructor'];
const forms = fc
  .tuple(
    fc.constantFrom('/enter', '/village', '/village/people', '/village/purchase/x', '/demo/clock', '/%zz', '//x'),
    fc.constantFrom('application/x-www-form-urlencoded', 'multipart/form-data; boundary=x', 'text/xml'),
    fc.array(fc.tuple(fc.constantFrom(...fields), fc.constantFrom(...verbs, ...texts)), { maxLength: 6 }),
  )
  .map(([path, type, filled]) => ({
    path,
    headers: { 'content-type': type },
    body: Buffer.from(new URLSearchParams(filled).toString()),
  }));

/** Requests that are wrong in every way that came to mind. */
export const hostileRequests = (named: Named): Arbitrary<Hostile> =>
  fc.oneof(
    ...brokenMutations(named),
    randomTokens,
    fc.json().map((text) => json(text)),
    oddHeaders,
    forgedTokens,
    forms,
  );
