import { parseStreamId, type AnyAggregate, type StreamId } from '@jointly/kernel';
import { allAggregates } from '../catalogue/catalogue';

export function aggregateOf(stream: StreamId): AnyAggregate {
  const { category } = parseStreamId(stream);
  const aggregate = allAggregates.find((candidate) => candidate.category === category);
  if (!aggregate) throw new Error(`No aggregate folds ${stream}.`);
  return aggregate;
}
