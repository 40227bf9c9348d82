import { Type } from '@sinclair/typebox';
import { optional } from '../field-schemas';
import type { Command, CommandDefinition, StreamState } from './decision';
import type { DomainEvent, Refusal } from '../events/event';
import { foreseenRefusal } from './foreseen';
import type { StreamId } from '../values/ids';

interface Wish {
  readonly jar: string;
  readonly coins: number;
  readonly note?: string;
}
type Keepers = { readonly keeper: StreamState<string> };
const refusal = (code: string): Refusal => ({ code, message: code, remedy: 'REFRESH' });

const TakeCoins: CommandDefinition<Wish, { readonly shut: boolean }, Keepers, DomainEvent> = {
  type: 'TakeCoins',
  description: 'Somebody takes coins. One person is enough: it is only a test.',
  input: Type.Object({ jar: Type.String(), coins: Type.Integer(), note: optional(Type.String()) }),
  stream: ({ data }) => `jar-village.${data.jar}` as StreamId,
  lookups: ({ data }) => ({ keeper: `keeper-village.${data.jar}` as StreamId }),
  policies: [
    ({ data }) => (data.note === 'rude' ? refusal('RUDE') : undefined),
    ({ data }) => (data.coins > 3 ? refusal('TOO_MANY') : undefined),
    (_command, { shut }) => (shut ? refusal('SHUT') : undefined),
    ({ actor }, _state, { keeper }) => (keeper.state === actor ? undefined : refusal('NOT_THE_KEEPER')),
  ],
  decide: () => ({ events: [] }),
};

const asks = (data: Partial<Wish>, actor = 'almaz', shut = false) =>
  foreseenRefusal(TakeCoins, { actor, data } as Command<Partial<Wish>>, { shut }, (stream) =>
    Promise.resolve({ stream, revision: 0, state: 'almaz' }),
  ).then((refusal) => refusal?.code);

describe('predicting a command’s refusal from a partly filled form', () => {
  it('returns the refusal of the first failing rule whose input is complete', async () => {
    expect(await asks({ jar: 'honey' }, 'almaz', true)).toBe('SHUT');
    expect(await asks({ jar: 'honey' }, 'berhanu')).toBe('NOT_THE_KEEPER');
  });

  it('returns no refusal if all remaining rules need more input', async () => {
    expect(await asks({ jar: 'honey' })).toBeUndefined();
  });

  it('returns a refusal if a field that is already filled in breaks a rule', async () => {
    expect(await asks({ jar: 'honey', coins: 4 })).toBe('TOO_MANY');
  });

  it('skips rules whose lookups need missing input', async () => {
    expect(await asks({}, 'berhanu')).toBeUndefined();
    expect(await asks({}, 'berhanu', true)).toBe('SHUT');
  });

  it('still returns one rule’s refusal if the input lacks a list that other lookups need', async () => {
    const input = Type.Object({ jar: Type.String(), others: Type.Array(Type.String()) });
    const lookups = ({ data }: Command<{ readonly others: readonly string[] }>) => ({
      keeper: 'keeper-village.honey' as StreamId,
      ...Object.fromEntries(data.others.map((otherCommand) => [otherCommand, otherCommand as StreamId])),
    });
    const TakeFromAll = { ...TakeCoins, input, lookups } as unknown as typeof TakeCoins;
    const asked = { actor: 'berhanu', data: { jar: 'honey' } } as Command<Partial<Wish>>;
    const refusal = await foreseenRefusal(TakeFromAll, asked, { shut: false }, (stream) =>
      Promise.resolve({ stream, revision: 0, state: 'almaz' }),
    );
    expect(refusal?.code).toBe('NOT_THE_KEEPER');
  });

  it('passes on the error if a rule throws', async () => {
    const broken = { ...TakeCoins, policies: [() => { throw new TypeError('broken'); }] }; // prettier-ignore
    const asked = { actor: 'almaz', data: {} } as Command<Partial<Wish>>;
    await expect(foreseenRefusal(broken, asked, { shut: false }, jest.fn())).rejects.toThrow('broken');
  });
});
