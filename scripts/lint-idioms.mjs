// Rules against writing by hand what es-toolkit or the kernel has a function for.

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
