import { associationWith, given, hawi, roleGranted, treasurer } from '../testing';
import { RememberListChoices } from './remembered';

const choices = { list: 'bank', layout: 'a1', columns: [{ column: 'C', meaning: 'amount' }], answers: [] };
const start = () => given().known({ association: associationWith(roleGranted(treasurer, 'TREASURER')) });

it('A treasurer can save the choices for reading an imported list', () => {
  start()
    .when(RememberListChoices, choices, { actor: treasurer })
    .then({ type: 'ListChoicesRemembered', data: choices });
});

it('A member can’t save the choices for reading an imported list', () => {
  start().when(RememberListChoices, choices, { actor: hawi }).refuses('NOT_PERMITTED');
});
