import { readFileSync, writeFileSync } from 'node:fs';
import { allCommands, allEvents, allRefusals } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';
import { languageTags } from '@jointly/languages';
import { eventCatalogue } from './event-catalogue';
import { readEventOrigins } from './origins';
import { eventSchemas } from './event-schemas';
import { sortedTexts, refusalTexts } from './language-files';
import { refusalCatalogue } from './refusal-catalogue';
import { toShortLines } from './short-lines';

// Writes the pages in docs that are generated from the code. Part of `npm run generated`.

const eventDefinitions = new EventRegistry(allEvents).all();
const rewrite = (path: string, change: (presentText: string) => string): void =>
  writeFileSync(path, change(readFileSync(path, 'utf8')));

// The golden events are examples that name the command which led to them.
rewrite('docs/reference/events.md', () =>
  eventCatalogue(eventDefinitions, allCommands, readEventOrigins('test/storage/golden-events')),
);
// In this page, only the last section is generated.
rewrite('docs/reference/errors.md', (presentText) => {
  const writtenByHand = presentText.slice(0, presentText.indexOf('## Refusals\n'));
  return writtenByHand + refusalCatalogue(allRefusals);
});
for (const language of languageTags())
  rewrite(`libs/languages/texts/${language}.json`, (presentText) =>
    sortedTexts(presentText, language === 'en' ? refusalTexts(allRefusals) : {}),
  );
rewrite('docs/event-schemas.json', (presentText) => {
  const { $defs: presentSchemas } = JSON.parse(presentText) as ReturnType<typeof eventSchemas>;
  // A schema is named by type and version, such as AccessRulesChanged.v1. Earlier versions are kept, since existing
  // logs contain them.
  const keptSchemas = Object.entries(presentSchemas).filter(([name]) =>
    eventDefinitions.some(({ type }) => name.startsWith(`${type}.v`)),
  );
  return `${toShortLines(eventSchemas(eventDefinitions, Object.fromEntries(keptSchemas)))}\n`;
});
