import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as searchFields from './search.fields';

/** One search over everything that people look for again. */
@Module({ providers: collectFields(searchFields) })
export class SearchModule {}
