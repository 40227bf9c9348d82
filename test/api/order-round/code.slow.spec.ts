import { moveClock } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { agreed, billed, millPrices, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';

it('A coordinator corrects the code of a supplier’s rounds', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  await moveClock(server, '2026-06-01T08:00:00.000Z');
  const village = await found(server, 'mill', 1);
  const { coordinator } = village.by;
  const { by: member, enterpriseId } = village.members[0]!;
  const { agreementId } = await agreed(village, millPrices);
  const first = await opened(village, agreementId, 1);
  await member.does('setBasket', { roundId: first, enterpriseId, lines: [{ article: 'S1', quantity: '100' }] });
  await billed(village, first);
  const second = await opened(village, agreementId, 2);
  const listRounds = async () => {
    const { orderRounds } = await coordinator.ask('{ orderRounds(first: 9) { nodes { reference title } } }');
    return (orderRounds.nodes as object[]).map((round) => Object.values(round).join(' ')).reverse();
  };

  await step('the round and later ones get the code, and an ordered one keeps its own', async () => {
    const correction = { id: second, name: 'MILL-2', code: 'MOLA', idempotencyKey: 'sent twice' };
    await coordinator.does('correctEntry', correction);
    await coordinator.does('correctEntry', correction);
    await opened(village, agreementId, 3);
    expect(await listRounds()).toEqual(['MILL-1 MILL-1', 'MOLA-2 MOLA-2', 'MOLA-3 MOLA-3']);
  });

  await step('a new title of the ordered round does not bring its code back', async () => {
    await coordinator.does('correctEntry', { id: first, name: 'May', code: 'MILL' });
    expect(await listRounds()).toEqual(['MILL-1 May', 'MOLA-2 MOLA-2', 'MOLA-3 MOLA-3']);
  });

  await step('the agreement passes its code on, and lists the former ones', async () => {
    await coordinator.does('correctEntry', { id: agreementId, code: 'SALT' });
    expect(await listRounds()).toEqual(['MILL-1 May', 'SALT-2 SALT-2', 'SALT-3 SALT-3']);
    const { editableTexts } = await coordinator.ask(`{ editableTexts(id: "${agreementId}") { edits { formerText } } }`);
    expect(editableTexts.edits).toEqual([{ formerText: 'MOLA' }, { formerText: 'MILL' }]);
  });

  await step('an ordered round is corrected if it is named', async () => {
    await coordinator.does('correctEntry', { id: first, code: 'SALT' });
    expect(await listRounds()).toContain('SALT-1 May');
  });

  await step('a taken code, a malformed code and a member are refused', async () => {
    const { supplierId } = await coordinator.does('registerSupplier', { name: 'Second mill' }, 'supplierId');
    await agreed({ ...village, supplierId }, millPrices);
    expect(await coordinator.isRefused('correctEntry', { id: second, code: 'MILL' })).toBe('AGREEMENT_CODE_TAKEN');
    expect(await coordinator.isRefused('correctEntry', { id: second, code: 'A-1' })).toBe('INVALID_INPUT');
    expect(await coordinator.isRefused('correctEntry', { id: agreementId, name: 'Salt' })).toBe('NO_SUCH_TEXT');
    expect(await member.isRefused('correctEntry', { id: second, code: 'MILL' })).toBe('NOT_PERMITTED');
  });

  await expectSoundLog(server, 'mill');
}, 180_000);
