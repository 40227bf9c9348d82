import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { declaredForms } from '../../pages';
import { visitBy } from '../../shown-pages.fixture';
import { VisitContext } from '../../visit';
import { Waiting } from './due';

function showWaiting(command: string): string {
  const dueSteps = [{ command, isPayout: false, approvers: [], persons: [{ id: 'person_1', name: 'Almaz' }] }];
  return renderToString(
    h(VisitContext.Provider, { value: visitBy([]), children: h(Waiting, { of: { id: 'sale_1', dueSteps } }) }),
  );
}

it('No step that waits is shown by the name of its mutation', () => {
  expect([...declaredForms.keys()].filter((command) => showWaiting(command).includes(`>${command}:`))).toEqual([]);
  expect(showWaiting('promiseToSell')).toContain('No member has promised anything yet.');
  expect(showWaiting('decide')).toContain('Waiting for Almaz to approve.');
});

it('Every step that a kind of joint action names has a title for its task', () => {
  const files = ['apps/api/src/features', 'libs/domain/src/kinds']
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
    .map((file) => file.replaceAll(sep, '/'))
    .filter((file) => /\/(tasks|steps|next-step\.fields)\.ts$/.test(file));
  const source = files.map((file) => readFileSync(file, 'utf8')).join();
  const steps = [...declaredForms.keys()].filter((command) => source.includes(`'${command}'`));
  expect(steps).toEqual(expect.arrayContaining(['recordSaleDeliveries', 'billRound', 'confirmPurchase']));
  // Approvals, members' answers and tasks about a bill are named after their subjects.
  const namedBySubject = [
    'decide',
    'agreeToJoinRequest',
    'registerDemand',
    'makeCommitment',
    'giveProxy',
    'promiseToSell',
    'castBallot',
    'setBasket',
    'openDispute',
    'reverseBatch',
    'confirmRecordedAction',
    'splitExpense',
  ];
  const { t } = visitBy([]);
  expect(steps.filter((step) => !namedBySubject.includes(step) && !t.optional(`step.${step}.title`))).toEqual([]);
});
