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
