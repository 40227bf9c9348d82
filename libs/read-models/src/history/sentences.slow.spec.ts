import { readFileSync } from 'node:fs';
import type { TSchema } from '@sinclair/typebox';
import { pick, pickBy } from 'es-toolkit';
import { allEvents, defaultRules, someRulesSchema, type ActiveAssociation } from '@jointly/domain';
import { formatFigure, LogRestored, type JsonObject, type PersonId, type RecordedEvent } from '@jointly/kernel';
import { readLanguageFile, translatorFor } from '@jointly/languages';
import { itemKindSchema } from '../accounts/documents';
import { isBookkeeping } from './bookkeeping';
import { describeEvent, eventSchemas, writeSentence, type Surroundings } from './sentences';

const definitions = [...allEvents, LogRestored];
const golden = new Map(
  definitions.map(({ type, version }) => {
    const file = `test/storage/golden-events/${type}.v${version}.json`;
    return [type, JSON.parse(readFileSync(file, 'utf8')) as RecordedEvent] as const;
  }),
);
const withData = (type: string, data: object): RecordedEvent => {
  const event = golden.get(type)!;
  return { ...event, data: { ...event.data, ...data } };
};

const names: Record<string, string> = {
  enterprise: 'Abay Oil',
  person: 'Grace',
  supplier: 'Seed Union',
  cluster: 'Oil pressers',
  network: 'North',
};
const named: Surroundings = { nameOf: (id) => names[id.split('_')[0]!] };
const opened: Surroundings = { ...named, open: () => 'As agreed' };
const inEnglish = (event: RecordedEvent, more?: Partial<Surroundings>) =>
  writeSentence(event, { ...opened, ...more }).summary;

/** As a page writes it: only from the values that the English sentence needed. */
function translate(language: string, event: RecordedEvent, surroundings: Surroundings): string {
  const { values } = writeSentence(event, surroundings);
  return translatorFor(language).event(event.type, (name) =>
    values.flatMap(({ field, value }) => (field === name ? formatFigure(value as never) : [])).join(', '),
  );
}

const choicesOf = (schema: TSchema): unknown[] =>
  schema['type'] === 'boolean'
    ? [true, false]
    : (((schema['enum'] ??
        (schema['anyOf'] as TSchema[] | undefined)?.flatMap((variant) => variant['const'] as [])) as []) ?? []);

/** The event as it was recorded, without its optional fields, and with each choice of each field. */
function listVariants(event: RecordedEvent): RecordedEvent[] {
  const { required = [] } = definitions.find(({ type }) => type === event.type)!.schema;
  const chosen = Object.entries(eventSchemas.get(event.type)!).flatMap(([field, schema]) =>
    choicesOf(schema!).flatMap((choice) => (choice === undefined ? [] : withData(event.type, { [field]: choice }))),
  );
  return [event, { ...event, data: pick(event.data, required as string[]) as JsonObject }, ...chosen];
}

/** A missing value or text, an id, a code or the name of a field. */
const unreadable = /\bnone\b|…|NaN|undefined|\[object|[{}<>]|[a-z]_\w|[a-z][A-Z]|\b(?!ETB|REOP)[A-Z]{3,}(?![\w-])/;

describe.each(['en', 'fr', 'es'])('In the language "%s", the sentence that describes an event', (language) => {
  it('shows no gap, raw id, code or field name for any type of event, even if the optional fields are missing', () => {
    const wrong = [...golden.values()]
      .flatMap(listVariants)
      .flatMap((event) => [opened, named].map((around) => [event.type, translate(language, event, around)]))
      .filter(([, sentence]) => unreadable.test(sentence!.replace(/[“«].*?[”»]/g, (quoted) => quoted.toLowerCase())));
    expect([...new Set(wrong.map(String))]).toEqual([]);
  });

  it('names the operator for an actor who has no name in the association', () => {
    const sentences = [...golden.values()]
      .map((event) => ({ ...event, metadata: { ...event.metadata, actor: 'operator_1' as PersonId } }))
      .map((event) => translate(language, event, opened));
    expect(sentences.filter((sentence) => /\bnone\b/.test(sentence))).toEqual([]);
    expect(sentences).toContainEqual(expect.stringContaining(translatorFor(language)('event.operator')));
  });

  it('exists for each kind of account item', () => {
    const kinds = Object.keys(itemKindSchema.words);
    expect(kinds.filter((kind) => !readLanguageFile(language)[`event.entry_${kind}`])).toEqual([]);
  });
});

it('A mandate from a request to join is told as the person’s own request', () => {
  const event = withData('DelegateAppointed', { consent: { how: 'OWN_REQUEST' } });
  expect(inEnglish(event)).toContain('Grace asked to act for Abay Oil');
});

describe('The text templates for events', () => {
  const texts = pickBy(readLanguageFile('en'), (_, key) => key.startsWith('event.')) as Record<string, string>;
  const derived =
    /^(actor|item|isDebit|(against|to)Name|isReplaced|total|(income|expense)Category|former_\w+|said_\w+)$/;

  /** With those of the texts that it inserts. */
  const placeholdersOf = (text: string): string[] => [
    ...[...text.matchAll(/\{(\w+)(?:\}(?<![ }]\{\w+\})|, (?:select|plural|number))/g)].map(([, name]) => name!),
    ...[...text.matchAll(/<t>(event\.\w+)(.)/g)].flatMap(([, key, next]) =>
      Object.keys(texts).flatMap((textKey) =>
        (next === '{' ? textKey.startsWith(key!) : textKey === key) ? placeholdersOf(texts[textKey]!) : [],
      ),
    ),
  ];
  /** A field of a union is looked up in each of its variants. */
  const findField = (schema: TSchema | undefined, name: string): TSchema | undefined =>
    ((schema?.['anyOf'] ?? [schema]) as TSchema[]).map((variant) => variant?.['properties']?.[name]).find(Boolean);
  const hasField = (type: string, name: string): boolean =>
    name
      .replace(/^has_|_length$/g, '')
      .split('_')
      .reduce<TSchema | undefined>(
        (schema, part) => (/^\d/.test(part) ? (schema?.['items'] as TSchema) : findField(schema, part)),
        { properties: eventSchemas.get(type) } as never,
      ) !== undefined;

  it('have placeholders only for fields of the event itself, or of another event of the same kind of stream', () => {
    const categoryOf = (type: string) => golden.get(type)!.stream.split('-')[0];
    const types = [...golden.keys()];
    const unknown = types.flatMap((type) =>
      placeholdersOf(texts[`event.${type}`] ?? '')
        .filter((name) => !derived.test(name))
        .filter(
          (name) => !types.some((otherType) => categoryOf(otherType) === categoryOf(type) && hasField(otherType, name)),
        )
        .map((name) => `${type}: ${name}`),
    );
    expect(unknown).toEqual([]);
  });

  it('include none for an unknown type of event', () => {
    expect(Object.keys(texts).filter((key) => /^event\.[A-Z]/.test(key) && !golden.has(key.slice(6)))).toEqual([]);
  });

  it('name every rule of an association', () => {
    expect(
      Object.keys(someRulesSchema.properties).filter((rule) => !texts['event.rules']!.includes(`{rules_${rule},`)),
    ).toEqual([]);
  });
});

describe('The sentence that describes an event in the history', () => {
  const amount = { minor: 30_000, currency: 'ETB' };
  const { reference: reason } = golden.get('ItemEntered')!.data;
  const party = { kind: 'BOOK', id: 'association' };
  const expense = withData('ItemEntered', {
    party,
    amount,
    reason,
    kind: 'TRANSFER',
    against: 'cash',
    to: 'expense:rent',
  });

  it('says who entered an expense, how much, and why', () => {
    expect(inEnglish(expense)).toBe(
      'Grace entered an expense of 300.00 ETB (Rent and utilities), in cash. Reason: “As agreed” Reference: “As agreed”',
    );
  });

  it('says what was rejected, if the event is a rejection', () => {
    expect(inEnglish(golden.get('ItemRejected')!, { proposal: expense })).toBe(
      'Grace rejected an expense of 300.00 ETB (Rent and utilities), in cash. Reason: “As agreed”',
    );
  });

  it('leaves out an erased text, and says so if a name was erased', () => {
    const erased = { nameOf: () => null, open: () => null };
    expect(inEnglish(golden.get('MembershipEnded')!, erased)).toBe('(erased) ended the membership of (erased).');
  });

  it('quotes a user’s title unchanged, even if it looks like markup or a placeholder', () => {
    const title = '<t>common.save</t> {actor} constructor';
    expect(inEnglish(withData('TitleCorrected', { title }))).toContain(`“${title}”`);
  });

  it('reveals no vote, and no figure that a firm reported', () => {
    const fields = (type: string) => writeSentence(golden.get(type)!, opened).values.map(({ field }) => field);
    expect([fields('BallotCast'), fields('FirmFiguresReported')]).toEqual([['enterpriseId'], ['enterpriseId', 'year']]);
  });

  it('names only the rules that changed, each with its former value', () => {
    const former = { ...defaultRules('ETB'), version: 1 };
    const rules = { ...former, version: 2, costLimit: amount, invoiceTolerance: '0.025' };
    const association = { formerRules: [{ rules: former }] } as unknown as ActiveAssociation;
    expect(inEnglish(withData('RulesChanged', { rules }), { association })).toMatch(
      /rules\. Invoices may exceed the agreed sum by: 2\.5% \(before: 2%\)\. Costs [^.]*: 300\.00 ETB \(before: 1000\.00 ETB\)\.$/,
    );
  });

  it('distinguishes a commitment that was replaced from one that was withdrawn', () => {
    const withdrawn = golden.get('CommitmentWithdrawn')!;
    const made = golden.get('CommitmentMade')!;
    const madeBy = (commandId: unknown) => () => ({ ...made, metadata: { commandId } }) as RecordedEvent;
    expect(
      [withdrawn.metadata.commandId, 'other'].map((id) => describeEvent(withdrawn, { ...named, next: madeBy(id) })),
    ).toEqual([
      'Abay Oil replaced its commitment by a new one. Recorded by Grace.',
      'Abay Oil withdrew its commitment. Recorded by Grace.',
    ]);
  });
});

it('isBookkeeping treats a posting as mere bookkeeping, except the reversal that is part of a correction', () => {
  const posted = (itemId: string) => isBookkeeping(withData('ItemPosted', { itemId }));
  expect(['item_ab', 'item_ab_diff', 'item_ab_0_diff', 'item_ab_0'].map(posted)).toEqual([true, true, true, false]);
});

describe('A sentence with a time zone', () => {
  const timeZone = 'Africa/Addis_Ababa';
  const utcTime = /\d{4}-\d\d-\d\dT[\d:.]+Z/;

  it('has no time in UTC, for any type of event', () => {
    const sentences = [...golden.values()].map((event) => inEnglish(event, { timeZone }));
    expect(sentences.filter((sentence) => utcTime.test(sentence))).toEqual([]);
    expect(sentences.join()).toMatch(/\d{4}-\d\d-\d\d \d\d:\d\d/);
  });

  it('leaves a time in a person’s own words alone', () => {
    const reason = 'See the mail of 2026-08-02T08:00:00Z';
    expect(inEnglish(golden.get('DemandWithdrawn')!, { timeZone, open: () => reason })).toContain(reason);
  });
});
