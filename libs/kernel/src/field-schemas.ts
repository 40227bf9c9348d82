// Schemas of fields with what people may read about them: a description, and who may see the value.
import { Type, type Static, type TSchema, type TUnsafe } from '@sinclair/typebox';

/** Says what a sum adds up, by naming two other fields of the same object. */
export interface SumOf {
  /** The field that lists the enterprises' parts of the sum. */
  readonly parts: string;
  /** The field that is null while the parts can still change, and set once they are final. */
  readonly once: string;
}

declare module '@sinclair/typebox' {
  interface SchemaOptions {
    /**
     * The description of one field that uses the schema, such as "What the member paid". In contrast, `description`
     * describes the type itself, such as money, wherever the type is used.
     */
    says?: string;
    /** Says in words what a valid value is, since people can't read a pattern. It completes "<field> must …". */
    must?: string;
    /** The field may be null. */
    nullable?: true;
    /** A total over all members. Viewers who may not see it get null. */
    memberTotal?: true;
    /** Only people who manage the thing or keep its accounts may see it. */
    managersOnly?: true;
    /** A list of parts of several enterprises. Each enterprise sees its own. */
    perEnterprise?: true;
    /** A sum of parts within the same thing. It is withheld where it would reveal somebody's part. */
    sumOf?: SumOf;
  }
}

/** Adds the sentence that people read about a field. */
export const described = <Schema extends TSchema>(schema: Schema, sentence: string): Schema => ({
  ...schema,
  says: sentence,
});

/** A field that may be absent; its sentence says when. */
export const optional = <Schema extends TSchema>(schema: Schema, sentence?: string) =>
  Type.Optional(sentence === undefined ? schema : described(schema, sentence));

/**
 * Gives a schema a type name and a description, which apply wherever the schema is used. It is meant for parts of a
 * command's input, and for objects that the API shows.
 */
export const named = <Schema extends TSchema>(title: string, description: string, schema: Schema): Schema => ({
  ...schema,
  title,
  description,
});

/** A field that may hold null; its sentence says when. */
export const nullable = <Schema extends TSchema>(schema: Schema, sentence = '') =>
  Type.Unsafe<Static<Schema> | null>({ ...schema, nullable: true, says: sentence });

/** Marks a field as a total over all members. Viewers who may not see it get null. */
export const memberTotal = <Schema extends TSchema>(schema: Schema, sentence: string): Schema => ({
  ...schema,
  memberTotal: true,
  nullable: true,
  says: `${sentence} Null if the viewer may not see totals of all members.`,
});

/**
 * Marks a field that shows what individual members do. Only people who manage the thing or keep its accounts see it;
 * others get null.
 */
export const managersOnly = <Schema extends TSchema>(schema: Schema, sentence: string): Schema => ({
  ...schema,
  managersOnly: true,
  nullable: true,
  says: `${sentence} Null if the viewer is neither its custodian nor keeps the books.`,
});

/** Marks a list of what several enterprises have in something. Each entry has an `enterpriseId`. */
export const perEnterprise = <Schema extends TSchema>(schema: Schema, sentence: string): Schema => ({
  ...schema,
  perEnterprise: true,
  says: `${sentence} Viewers who may not see all get those of the enterprises that they act for.`,
});

/**
 * Marks a field as the sum of the enterprises' parts that another field lists. The API withholds the sum where it could
 * reveal one enterprise's part. For example, while parts can change, watching the sum would reveal each change.
 */
export const sumOf = <Schema extends TSchema>(parts: SumOf, schema: Schema, sentence: string): Schema => ({
  ...schema,
  sumOf: parts,
  nullable: true,
  says: `${sentence} Null if it could reveal one enterprise’s part. This applies to viewers who may not see totals, while parts can still change, while fewer than three enterprises take part, and if all but one of them are the viewer’s own.`,
});

/** A schema for one of several words, each with its description. */
export interface WordList<Word extends string> extends TUnsafe<Word> {
  readonly title: string;
  readonly description: string;
  readonly words: Readonly<Record<Word, string>>;
}

/** Creates the schema of an enum. `sentences` has the allowed words as keys, each with its description. */
export const enumSchema = <const Word extends string>(
  title: string,
  description: string,
  sentences: Readonly<Record<Word, string>>,
): WordList<Word> => ({
  ...Type.Unsafe<Word>(Type.String({ pattern: `^(${Object.keys(sentences).join('|')})$` })),
  title,
  description,
  words: sentences,
});
