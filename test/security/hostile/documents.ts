const repeat = (count: number, write: (n: number) => string, separator = ' '): string =>
  Array.from({ length: count }, (_, n) => write(n)).join(separator);

/** Documents that are small to send and, without a limit, large to answer. */
export const hostileDocuments: Readonly<Record<string, string>> = {
  'a thousand levels deep': `${'{ me '.repeat(1_000)}{ roles }${' }'.repeat(1_000)}`,
  'a value a thousand lists deep': `{ node(id: ${'['.repeat(1_000)}${']'.repeat(1_000)}) { id } }`,
  'one question under a thousand names': `{ ${repeat(1_000, (n) => `a${n}: savings { basis }`)} }`,
  'one field a thousand times, to be compared with each other': `{ ${repeat(900, () => 'me { roles }')} }`,
  'fields that could be merged, deep within each other': `{ ${repeat(60, () => `me { ${repeat(10, () => 'person { name }')} }`)} }`,
  'fragments that hold each other': '{ ...A } fragment A on Query { me { roles } ...B } fragment B on Query { ...A }',
  'a fragment that holds itself': '{ me { ...A } } fragment A on Me { roles ...A }',
  'fragments that double each other twenty times': `{ ...F0 } ${repeat(20, (n) => `fragment F${n} on Query { ...F${n + 1} ...F${n + 1} }`)} fragment F20 on Query { me { roles } }`,
  'a hundred fragments, each compared with all': `{ ${repeat(100, (n) => `...F${n}`)} } ${repeat(100, (n) => `fragment F${n} on Query { me { roles } a: me { roles } }`)}`,
  'a thousand directives': `{ me { roles ${'@include(if: true) '.repeat(1_000)} } }`,
  'a thousand directives that nobody knows': `{ me { roles ${'@skipp '.repeat(1_000)} } }`,
  'a thousand variables': `query (${repeat(900, (n) => `$v${n}: Int`)}) { me { roles } }`,
  'the schema, again and again': `{ __schema { types { fields { type { fields { type { fields { type { fields { name } } } } } } } } } }`,
  'a subscription': 'subscription { me { roles } }',
  'two mutations':
    'mutation { a: decide(input: {}) { userErrors { code } } b: decide(input: {}) { userErrors { code } } }',
  'several operations': 'query A { me { roles } } query B { me { roles } }',
  'a number beyond all': `{ jointActions(first: ${'9'.repeat(1_000)}) { nodes { id } } }`,
  'a text that never ends': '{ node(id: "x',
  'a text of half a megabyte': `{ node(id: "${'x'.repeat(500_000)}") { id } }`,
  'names that every object has': '{ __proto__ constructor toString hasOwnProperty }',
  'aliases that every object has': '{ __proto__: me { constructor: roles toString: person { id } } }',
  nothing: '',
  comments: '# nothing\n'.repeat(20_000),
};
