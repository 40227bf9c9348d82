// Finds the papers in an event of any type.
import { joinInput } from '@jointly/domain';
import type { JsonObject, JsonValue, SealedField } from '@jointly/kernel';

interface Paper {
  readonly uri: SealedField;
  readonly sha256: string;
}

/** The papers that the data of an event cites, at any depth. */
export function findCitedPapers(data: JsonValue | undefined): Paper[] {
  const papers: Paper[] = [];
  collectPapers(data, papers);
  return papers;
}

function collectPapers(value: JsonValue | undefined, papers: Paper[]): void {
  if (typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) {
    for (const entry of value as JsonValue[]) collectPapers(entry, papers);
    return;
  }
  const fields = value as JsonObject;
  const isPaper = fields['sha256'] !== undefined && fields['uri'] !== undefined;
  if (fields['personalValues'] !== undefined) {
    collectPapers(joinInput(fields['said'] as JsonObject, fields), papers);
  } else if (isPaper) {
    // The input of a waiting command has only the hash of a paper. The address is sealed beside that input.
    if (fields['uri'] !== null) papers.push(fields as unknown as Paper);
  } else {
    for (const name in fields) collectPapers(fields[name], papers);
  }
}
