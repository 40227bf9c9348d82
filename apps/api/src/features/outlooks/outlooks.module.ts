import { Module } from '@nestjs/common';
import { outlooks } from './outlook.fields';

/** What is known about a mutation before its input is filled in. */
@Module({ providers: [outlooks] })
export class OutlooksModule {}
