// Writes the list of refusals in docs/reference/errors.md.
import { listRefusalSentences, type RefusalTable } from '@jointly/kernel';

const introduction = `## Refusals

These are the messages as people read them, with {values} in their places. \`npm run generated\` makes the list from the code.`;

/** All refusals as the last part of a page of Markdown, formatted as Prettier would. */
export const refusalCatalogue = (tables: Readonly<Record<string, RefusalTable>>): string =>
  [introduction, ...Object.entries(tables).map(section)].join('\n\n') + '\n';

const section = ([title, table]: [string, RefusalTable]): string =>
  [`### ${title}\n`, ...listRefusalSentences(table).map(([code, sentence]) => `- \`${code}\`: ${sentence}`)].join('\n');
