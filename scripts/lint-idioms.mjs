// Rules against writing by hand what es-toolkit or the kernel has a function for.
import { readFileSync } from 'node:fs';

/** Selects the arrow function in `list.sort(…)` or `list.toSorted(…)`. */
const comparator = 'CallExpression[callee.property.name=/^(sort|toSorted)$/] > ArrowFunctionExpression';

/** The message for each selector of a hand-written form. */
const messages = {
  // list.reduce((total, item) => total + item, 0)
  "CallExpression[callee.property.name='reduce'][arguments.0.body.operator='+'][arguments.1.raw='0']":
    'Use sum or sumBy of es-toolkit, or sumMinor of the kernel.',
  // list.sort((a, b) => a.size - b.size)
  [`${comparator}[body.operator='-'][body.left.type='MemberExpression']`]: 'Use sortBy or orderBy of es-toolkit.',
  // list.sort((a, b) => (a.name < b.name ? -1 : 1))
  [`${comparator}[body.test.operator='<'][body.test.left.type='MemberExpression'][body.consequent.operator='-'][body.alternate.value=1]`]:
    'Use sortBy of es-toolkit.',
  // [...new Set(list)]
  "ArrayExpression[elements.length=1] > SpreadElement > NewExpression[callee.name='Set']": 'Use uniq of es-toolkit.',
};

export const noHandWrittenIdiom = {
  create(context) {
    const visitors = {};
    for (const [selector, message] of Object.entries(messages))
      visitors[selector] = (node) => context.report({ node, message });
    return visitors;
  },
};

const kindTable = readFileSync(new URL('../libs/kernel/src/values/action-kinds.ts', import.meta.url), 'utf8');
const prefix = `(${Array.from(kindTable.matchAll(/prefix: '(\w+)'/g), ([, word]) => word).join('|')})`;

/** The ways to write the prefix of a joint action's id into a text or a regular expression. */
const handWrittenPrefixes = [
  // 'sale_' and 'recorded_sale_'
  new RegExp(`^${prefix}_(\\w+_)?$`),
  // /^sale_/, /^(mark|sale)_/ and /^(recorded_)?sale_/
  new RegExp(`\\^[(?:]*(\\w+\\|)*${prefix}(_|(\\|\\w+)*\\)_)`),
  // GLOB 'sale_*' and LIKE 'sale_%'
  new RegExp(`'${prefix}_[*%]'`),
];

export const noHandWrittenPrefix = {
  create(context) {
    const check = (node, text) => {
      if (typeof text === 'string' && handWrittenPrefixes.some((pattern) => pattern.test(text)))
        context.report({ node, message: 'Use isIdOf, kindOfId or actionKindTable of the kernel.' });
    };
    return {
      Literal: (node) => check(node, node.regex?.pattern ?? node.value),
      TemplateElement: (node) => check(node, node.value.raw),
    };
  },
};

/** Refuses `...(x !== undefined && { x })`. `...(x && { x })` stays for texts and flags, where it also drops '' and false. */
export const preferIfSet = {
  create: (context) => ({
    "SpreadElement > LogicalExpression[left.operator='!=='][right.properties.length=1]"(node) {
      const { left, right } = node;
      const tested = context.sourceCode.getText(left.left);
      const absent = context.sourceCode.getText(left.right);
      const value = context.sourceCode.getText(right.properties[0].value ?? right);
      if (tested === value && (absent === 'undefined' || absent === 'null'))
        context.report({ node, message: 'Write ...ifSet({ field }), with ifSet of the kernel.' });
    },
  }),
};

const utcDayMessage =
  'This is a date in UTC or in the server’s time zone. Use localDay, lastLocalDay, localMonth or localYear of the kernel.';

const timeWords = 'at now time moment instant date deadline due start end from since until asOf later earliest latest';
const timeFunctions = /^(toISOString|toJSON|daysAfter|daysBefore|lastMomentBefore|(start|end)Of[A-Z]\w*)$/;

/** The bounds of the year, the month and the day in "2026-12-31T21:00:00.000Z". */
const dateBounds = ['0,4', '0,7', '0,10', '5,7', '5,10', '8,10'];

/** Gives "dueAt" for `bill.dueAt`, and "now" for `clock.now()`. */
function readLastName(node) {
  const inner = node.property ?? node.callee ?? node.expression ?? node.left;
  return inner ? readLastName(inner) : (node.name ?? '');
}

function isTime(node) {
  const name = readLastName(node);
  const lastWord = name.replace(/^.*(?=[A-Z])/, '').toLowerCase();
  return timeFunctions.test(name) || timeWords.split(' ').some((word) => word === name || word === lastWord);
}

/** Reads `10` or `'YYYY-MM-DD'.length`. */
const readBound = (node) => node.value ?? node.object?.value?.length;

/** Refuses cutting a day, a month or a year out of a time. It knows times by their names. */
export const noUtcDay = {
  create(context) {
    const report = (node) => context.report({ node, message: utcDayMessage });
    return {
      'CallExpression[callee.property.name=/^(slice|substring|substr)$/]'(node) {
        if (isTime(node.callee.object) && dateBounds.includes(node.arguments.map(readBound).join())) report(node);
      },
      "CallExpression[callee.property.name='split'][arguments.0.value=/^[T-]$/]"(node) {
        if (isTime(node.callee.object)) report(node);
      },
      'CallExpression[callee.property.name=/^[gs]et(UTC)?(FullYear|Month|Date|Day)$/]': report,
      'CallExpression[callee.property.name=/^to(Locale)?DateString$/]': report,
    };
  },
};
