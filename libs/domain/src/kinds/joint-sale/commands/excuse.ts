// A member is excused from its promise.
import { described, recordAs } from '@jointly/kernel';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { SalePromiseExcused } from '../events';
import { isContracted } from '../rules';
import { memberSaleCommand } from './sale-command';
import { withSameFigures } from '../../../framework/replacing';

const { isExcused, cause } = SalePromiseExcused.schema.properties;

export const ExcuseSalePromise = memberSaleCommand({
  type: 'ExcuseSalePromise',
  description:
    'A coordinator or a mediator excuses what a member can’t hand over for a cause beyond its control, such as a lost harvest. Once another person who does not act for the member has confirmed it, this has no effect on reliability.',
  fields: {
    cause,
    isExcused: { ...described(isExcused, 'Whether it is excused. False withdraws an earlier excuse.'), default: true },
  },
  mandate: 'COMMIT',
  // A person with one of the `witnesses` roles records the excuse, and it waits until another person confirms it.
  binds: true,
  witnesses: ['COORDINATOR', 'MEDIATOR'],
  rules: [notInOwnMatter, isContracted],
  replacesWaiting: withSameFigures,
  decide: recordAs('SalePromiseExcused'),
});
