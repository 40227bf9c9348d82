// Finds what a style sheet uses outside `@supports`, and the oldest browsers lack.
import doiuse from 'doiuse';
import postcss from 'postcss';
import { listBrowsersWithout, mdn } from './support.mjs';

/** A browser skips these, and nobody misses them. */
const harmlessProperties = /^(-webkit-.*|accent-color|cursor|text-wrap)$/;

/** A browser without `:focus-visible` draws its own ring. But it drops the whole rule, with any other selector. */
const isOnlyForFocus = ({ selectors }) => selectors.every((selector) => selector.includes(':focus-visible'));

function removeOptionalParts(sheet) {
  sheet.walkAtRules('supports', (rule) => void rule.remove());
  // Paper then has the size and the margins that the printer's settings give.
  sheet.walkAtRules('page', (rule) => void rule.remove());
  sheet.walkRules((rule) => {
    if (isOnlyForFocus(rule)) rule.remove();
  });
  sheet.walkDecls((declaration) => {
    const hasPrefixedTwin = declaration.prev()?.prop === `-webkit-${declaration.prop}`;
    if (hasPrefixedTwin) declaration.remove();
  });
  sheet.walkDecls(harmlessProperties, (declaration) => void declaration.remove());
}

/** The entries in MDN's data for a declaration's property, keyword and functions. doiuse knows only some of them. */
function listFeatures({ prop, value }) {
  const { properties, types } = mdn.css;
  const property = properties[prop];
  const functions = [...value.matchAll(/([\w-]+)\(/g)].map(([, name]) => types.color[name] ?? types[name]);
  return [property, property?.[value], ...functions];
}

const listPseudoSelectors = (selector) =>
  [...selector.matchAll(/:([a-z][\w-]+)/g)].map(([, name]) => mdn.css.selectors[name]);

function describeMissing(text, features) {
  const browsers = new Set(features.flatMap(listBrowsersWithout));
  return browsers.size > 0 ? [`${text} is missing in ${[...browsers].join(', ')}`] : [];
}

export async function findStyleFaults(css) {
  const sheet = postcss.parse(css);
  removeOptionalParts(sheet);
  const faults = [];
  const onFeatureUsage = ({ featureData: { title, missing }, usage }) => {
    if (missing) faults.push(`${usage}: ${title} is missing in ${missing}`);
  };
  await postcss(doiuse({ onFeatureUsage })).process(sheet, { from: undefined });
  sheet.walkDecls((declaration) => void faults.push(...describeMissing(declaration, listFeatures(declaration))));
  sheet.walkRules(({ selector }) => void faults.push(...describeMissing(selector, listPseudoSelectors(selector))));
  return faults;
}
