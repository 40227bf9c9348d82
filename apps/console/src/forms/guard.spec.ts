import { mutationsWithForm } from '../api/mutations';
import { declaredForms, formRules } from '../pages';
import { defineForm } from './define-form';
import { carriesFirstValues } from './guard';

it('A form is guarded unless it states a reason', () => {
  expect(carriesFirstValues(defineForm('pledge'), {})).toBe(true);
  expect(carriesFirstValues(defineForm('closeFunding', { unguarded: 'takesStep' }), {})).toBe(false);
});

it('Every form that only a page names can be sent, and is guarded', () => {
  const withoutRules = mutationsWithForm.filter((name) => !formRules.some(({ mutation }) => mutation === name));
  expect(withoutRules).not.toEqual([]);
  expect(withoutRules.map((name) => declaredForms.get(name))).toEqual(withoutRules.map((name) => defineForm(name)));
});

it('A form that adds entries is guarded where it corrects one', () => {
  const form = defineForm('recordDelivery', { unguarded: 'addsEntry' });
  const fixedValues = [{}, { corrects: '' }, { corrects: 'delivery_1' }, { isCorrection: 'true' }];
  expect(fixedValues.map((values) => carriesFirstValues(form, values))).toEqual([false, false, true, true]);
});

it('Every form that corrects, changes, edits, sets or moves something is guarded, unless it is one choice', () => {
  const editing = [...declaredForms.values()].filter(({ mutation }) =>
    /^(correct|change|edit|set(?!Up)|move)[A-Z]/.test(mutation),
  );
  const exempted = editing.filter(({ unguarded }) => unguarded).map(({ mutation }) => mutation);
  expect(exempted.sort()).toEqual([
    'changeClusterStage',
    'changeLanguage',
    'movePurchaseOrder',
    'moveRoundBasket',
    'moveSalePromise',
  ]);
});
