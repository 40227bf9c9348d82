// Finds the papers in an event of any type.
import { joinInput } from '@jointly/domain';
import { isSealed, type JsonValue, type SealedField, type JsonObject } from '@jointly/kernel';

interface Paper {
  readonly uri: SealedField;
  readonly sha256: string;
}

/** The papers that the data of an event cites, at any depth. */
export function findCitedPapers(data: JsonValue | undefined): Paper[] {
  const papers: Paper[] = [];
  const search = (value: JsonValue | undefined): void => {
    if (typeof value !== 'object' || value === null || isSealed(value)) return;
    if ('personalValues' in value) search(joinInput(value['said'] as JsonObject, value));
    else if ('sha256' in value && 'uri' in value) papers.push(value as unknown as Paper);
    else Object.values(value).forEach(search);
  };
  search(data);
  // The input of a waiting command has only the hash of a paper. The address is sealed beside that input.
  return papers.filter(({ uri }) => uri !== null);
}
