import { Max } from 'class-validator';
import { checkArguments } from './check-arguments';

function yearArgs(latest: number) {
  class YearArgs {
    year!: number;
  }
  Max(latest)(YearArgs.prototype, 'year');
  return YearArgs;
}

it('checkArguments refuses arguments that only another class of the same name has accepted', () => {
  const lenient = yearArgs(9999);
  const strict = yearArgs(2200);
  checkArguments(lenient, { year: 3000 });
  expect(() => checkArguments(strict, { year: 3000 })).toThrow('must not be greater than 2200');
});
