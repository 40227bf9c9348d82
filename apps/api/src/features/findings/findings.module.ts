import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { findingMutations } from './finding.mutations';
import * as findingFields from './finding.fields';

/** Unusual patterns in the log, officers' notes on them, and warnings to people who approve. */
@Module({ providers: [...findingMutations, ...collectFields(findingFields)] })
export class FindingsModule {}
