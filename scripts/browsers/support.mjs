// Looks up in MDN's data what the oldest browsers lack.
import { createRequire } from 'node:module';
import { oldestBrowsers } from './oldest.mjs';

const require = createRequire(import.meta.url);

export const mdn = require('@mdn/browser-compat-data');

/** MDN also writes "≤37", "preview" and false. The last two give NaN. */
const readVersion = (text) => Number.parseFloat(String(text).replace('≤', ''));

function coversVersion(statement, version) {
  if (statement.flags || statement.prefix || statement.alternative_name) return false;
  const isRemoved = readVersion(statement.version_removed) <= version;
  return readVersion(statement.version_added) <= version && !isRemoved;
}

/**
 * Names the oldest browsers that lack a feature. Partial support counts as support.
 * @param feature an entry of MDN's data, or undefined for what MDN does not know
 */
export function listBrowsersWithout(feature) {
  const support = feature?.__compat?.support;
  if (!support) return [];
  const lacksFeature = ([name, version]) => {
    const statements = [support[name === 'ios' ? 'safari_ios' : name]].flat();
    return !statements.some((statement) => coversVersion(statement, Number(version)));
  };
  return Object.entries(oldestBrowsers)
    .filter(lacksFeature)
    .map((browser) => browser.join(' '));
}
