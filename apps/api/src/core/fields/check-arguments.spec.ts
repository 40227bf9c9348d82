import { Max } from 'class-validator';
import { checkArguments } from './check-arguments';

function yearArgs(latest: number) {
  class YearArgs {
    year!: number;
  }
  Max(latest)(YearArgs.prototype, 'year');
  return YearArgs;
}

it('checkArguments applies each class’s own limits, even if two argument classes have the same name', () => {
  const lenient = yearArgs(9999);
  const strict = yearArgs(2200);
  checkArguments(lenient, { year: 3000 });
  expect(() => checkArguments(strict, { year: 3000 })).toThrow('must not be greater than 2200');
});
