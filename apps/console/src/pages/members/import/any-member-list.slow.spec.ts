import { readList } from '@jointly/tables';
import { checkAnyList, outcomeOf, withAnswers, type Dice, type KnownList } from '@jointly/tables/testing';
import { members } from './member-list';

const headings = [
  ['Business name', 'Contact person', 'Phone', 'Village', 'Registration number'],
  ['Firma', 'Ansprechpartner', 'Handy', 'Ort', 'Steuernummer'],
  ['Bedrijfsnaam', 'Contactpersoon', 'Telefoon', 'Woonplaats', 'KvK-nummer'],
  ['Razão social', 'Responsável', 'Telemóvel', 'Localidade', 'NIPC'],
  ['Ragione sociale', 'Referente', 'Cellulare', 'Comune', 'Partita IVA'],
];

function draw(dice: Dice): KnownList {
  const phoneStart = dice.pick(['0911 22 33 0', '+2519112233 0', '91122330']);
  const lines = Array.from({ length: dice.whole(2, 6) }, (_, index) => {
    const name = dice.pick(['Alder Bakery', 'Café Müller', 'Mill, North', 'Total Repairs', 'Village Shop']);
    const person = dice.pick(['Ada King', 'Zoë Peña', '']);
    const village = dice.pick(['Ambo', 'Thiès', '']);
    const cells = [name, person, phoneStart + index, village, `R-${index}`];
    return { cells, gives: [cells.with(2, `+25191122330${index}`).join('|')] };
  });
  const meanings = ['enterprise', 'person', 'phone', 'village', 'registrationNumber'];
  return { lines, columns: dice.pick(headings).map((heading, at) => ({ heading, meaning: meanings[at]! })) };
}

it('Any generated list of members is imported correctly, or a question or remark points to the unclear place', () =>
  checkAnyList({
    draw,
    read: async (content, _list, answers) =>
      outcomeOf(await readList(members, { content, known: 'ET', choices: withAnswers(answers) }), (member) =>
        [member.name, member.person, member.phones.join(), member.village, member.registrationNumber].join('|'),
      ),
  }));
