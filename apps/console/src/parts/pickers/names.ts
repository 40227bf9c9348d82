// Members and suppliers are typed by name. A name counts only if it fits exactly one of them.
import { deburr } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import { memberNumberFinder, wordsOf } from '@jointly/tables';

export interface Choice {
  readonly id: string;
  readonly name: string;
}

/** `detail` tells namesakes apart, such as a member's number or village. */
type Entry = Choice & { readonly detail?: string | null; readonly memberNumber?: string | null };

export const mostSuggestions = 8;

const withoutSpelling = (name: string): string => wordsOf(name).replaceAll(' ', '') || name;

function tellApart(namesakes: readonly Entry[]): readonly Choice[] {
  if (namesakes.length === 1) return namesakes;
  return namesakes.map(({ id, name, detail }) => {
    const isOwnDetail = detail && namesakes.filter((namesake) => namesake.detail === detail).length === 1;
    return { id, name: `${name} (${isOwnDetail ? detail : id.slice(-4)})` };
  });
}

export class Names {
  /** Each has a name of its own: namesakes are "Alder (North)" and "Alder (South)", and neither is "Alder". */
  readonly choices: readonly Choice[];
  private readonly choicesByName;
  private readonly entriesByName;
  private readonly findByNumber;
  private readonly searchedNames;

  constructor(entries: readonly Entry[]) {
    this.entriesByName = groupBy(entries, ({ name }) => withoutSpelling(name));
    this.findByNumber = memberNumberFinder(entries);
    this.choices = [...this.entriesByName.values()].flatMap(tellApart);
    this.choicesByName = groupBy(this.choices, ({ name }) => withoutSpelling(name));
    this.searchedNames = [...this.choicesByName].map(([name, choices]) => ({ name: deburr(name), choices }));
  }

  /** Ignores case, accents, blanks and punctuation. A member's number counts as its name. */
  findId(typed: string): string | undefined {
    const [choice, namesake] = this.choicesByName.get(withoutSpelling(typed)) ?? this.findByNumber(typed);
    return namesake ? undefined : choice?.id;
  }

  findName(id: string | undefined): string | undefined {
    return this.choices.find((choice) => choice.id === id)?.name;
  }

  isShared(typed: string): boolean {
    return (this.entriesByName.get(withoutSpelling(typed))?.length ?? 0) > 1;
  }

  /** Lists the first names that contain all typed words or, failing that, begin like them. "oeuf" finds "Œuf". */
  suggest(typed: string): Choice[] {
    const text = deburr(withoutSpelling(typed));
    const words = deburr(wordsOf(typed) || typed).split(' ');
    const listWhere = (fits: (name: string) => boolean) =>
      this.searchedNames.flatMap(({ name, choices }) => (text && fits(name) ? choices : []));
    const ways = [
      (name: string) => name.includes(text),
      (name: string) => words.every((word) => name.includes(word)),
      (name: string) => name.startsWith(text.slice(0, 3)),
    ];
    const matches = ways.map(listWhere).find(({ length }) => length > 0) ?? [];
    return matches.slice(0, mostSuggestions);
  }
}
