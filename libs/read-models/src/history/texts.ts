// Keeps every version of the titles and other texts that can be edited.
import { codeInReference, titledStream, type EditedText, type TitleEvent } from '@jointly/domain';
import type { Instant, JsonObject } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';

/** One version of a text. */
export interface TextRow {
  /** The thing that has the text. For a category, see `categoryKey`. */
  readonly id: string;
  /** The thing in whose stream it is, such as the consortium of a meeting. */
  readonly owner: string;
  /** Which of the thing's texts this is, such as its title or its purpose. */
  readonly edited: EditedText;
  /** Null for a category that has its standard name. */
  readonly text: string | null;
  readonly formerText: string | null;
  readonly isEdit: 0 | 1;
  readonly at: Instant;
}

/** Makes the id under which the name of a book's category of income or expenses is stored. */
export const categoryKey = (book: string, account: string): string => `${book}/${account}`;

/** These events give a title to a meeting, a run or a maintenance. Each value is the field that has that part's id. */
const partIdFields: Readonly<Record<string, string>> = {
  MeetingCalled: 'meetingId',
  MeetingMoved: 'meetingId',
  RunScheduled: 'runId',
  MaintenanceScheduled: 'maintenanceId',
};

/** The texts in the first event of a stream. */
function openingTexts({ title, name, item, purpose, salesRule, sector, territory }: JsonObject) {
  const { name: goods, specification } = (item ?? {}) as JsonObject;
  return {
    TITLE: title ?? name,
    GOODS: goods,
    SPECIFICATION: specification,
    PURPOSE: purpose,
    SALES_RULE: salesRule,
    SECTOR: sector,
    TERRITORY: territory,
  };
}

/** Finds the texts that an event enters, by their kind, and the id of what they belong to. */
function findEnteredTexts(
  { association, stream, revision, type, data }: Recorded,
  owner: string,
): { subjectId: string; texts: object | undefined } {
  if (type === 'CategorySet' || type === 'BankAccountSet') {
    return { subjectId: categoryKey(owner, data['account'] as string), texts: { TITLE: data['name'] ?? null } };
  }
  if (type === 'DeliveryRecorded') return { subjectId: owner, texts: { COLLECTION: data['collection'] } };
  if (type === 'SupplyTermsProposed') return { subjectId: owner, texts: { CODE: data['code'] } };
  if (type === 'OrderRoundOpened')
    return { subjectId: owner, texts: { TITLE: data['title'], CODE: codeInReference(data['reference'] as string) } };
  // The annual statement names a record that has turnover.
  if (type === 'JointActionRecorded' && data['isTurnover'])
    return { subjectId: owner, texts: { TITLE: data['title'] } };
  const partIdField = partIdFields[type];
  if (partIdField) return { subjectId: data[partIdField] as string, texts: { TITLE: data['title'] } };
  const isFirstEvent = revision === 0;
  // `titledStream` returns a stream only for the kinds of thing that have titles, such as joint actions.
  const opensTitledThing = isFirstEvent && titledStream({ association, data: { id: owner } }) === stream;
  return { subjectId: owner, texts: opensTitledThing ? openingTexts(data) : undefined };
}

/** @param streamId the id in the name of the event's stream */
export function listTextVersions(event: Recorded, streamId: string): TextRow[] {
  const owner = event.stream.startsWith('association-') ? event.association : streamId;
  const commonFields = { owner, at: event.recordedAt };
  if (event.type === 'TitleCorrected' || event.type === 'TextEdited') {
    const { data } = event as Recorded<TitleEvent>;
    const edit = { ...commonFields, formerText: data.formerText ?? null, isEdit: 1 } as const;
    if ('title' in data) return [{ ...edit, id: data.subjectId, edited: 'TITLE', text: data.title }];
    return [{ ...edit, id: data.partId ?? data.subjectId, edited: data.edited, text: data.text }];
  }
  const { subjectId, texts } = findEnteredTexts(event, owner);
  if (!texts) return [];
  const rows: TextRow[] = [];
  for (const [edited, text] of Object.entries(texts) as [EditedText, string | null | undefined][]) {
    if (text !== undefined) rows.push({ ...commonFields, id: subjectId, edited, text, formerText: null, isEdit: 0 });
  }
  return rows;
}
