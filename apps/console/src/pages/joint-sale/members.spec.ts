import { sharesToShow } from './members';

function share(name: string, kilograms: string, birr: string, toCredit = birr) {
  const money = (amount: string) => ({ amount, currency: 'ETB' });
  const sums = { proceeds: money(birr), costs: money('0.00'), due: money(birr), amount: money(toCredit) };
  return { enterprise: { name }, quantity: { value: kilograms, unit: 'kg' }, ...sums };
}

it('A joint sale’s list of shares is sorted by name, and includes a member without deliveries only if that member owes money back', () => {
  const shares = [share('Meron', '600', '900.00'), share('Omar', '0', '0.00'), share('Nuru', '0', '0.00', '-50.00')];
  expect(sharesToShow(shares.toReversed()).map(({ enterprise }) => enterprise.name)).toEqual(['Meron', 'Nuru']);
});
