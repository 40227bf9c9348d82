import { days, later } from '@jointly/kernel';
import { anHourLater, given, hawi, associationWith, roleGranted, stranger } from '../../testing';
import { InspectLog } from './commands';

const end = later(anHourLater, days(1));
const look = { at: 'HISTORY', about: 'purchase_seed' } as const;
const under = (scope: object) => ({
  association: associationWith(roleGranted(hawi, 'AUDITOR', { scope: { purpose: 'Grant of 2026', ...scope }, end })),
});

describe('an auditor', () => {
  it('has each inspection of the log recorded', () => {
    given()
      .known(under({}))
      .when(InspectLog, look, { actor: hawi })
      .then({ type: 'LogInspected', data: { personId: hawi, ...look } });
  });

  it('is refused access to any joint action that the audit permit does not name', () => {
    const start = given().known(under({ actions: ['purchase_seed'] }));
    start.when(InspectLog, look, { actor: hawi }).then({ type: 'LogInspected', data: { personId: hawi, ...look } });
    start.when(InspectLog, { ...look, about: 'purchase_press' }, { actor: hawi }).refuses('OUTSIDE_PERMIT');
    start.when(InspectLog, { at: 'FIGURES' }, { actor: hawi }).refuses('OUTSIDE_PERMIT');
  });

  it('may fetch a checkpoint of the event log even if the permit is limited to some joint actions', () => {
    given()
      .known(under({ actions: ['purchase_seed'] }))
      .when(InspectLog, { at: 'CHECKPOINT' }, { actor: hawi })
      .then({ type: 'LogInspected', data: { personId: hawi, at: 'CHECKPOINT' } });
  });

  it('can inspect nothing after the permit has ended, or without a permit', () => {
    const start = given().known(under({}));
    start.when(InspectLog, look, { actor: hawi, now: end }).refuses('NOT_PERMITTED');
    start.when(InspectLog, look, { actor: stranger }).refuses('NOT_PERMITTED');
  });
});
