import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as sheetFields from './sheet.fields';
import { recordPhoneOrders } from './record.mutations';

/** What members order, promise, pledge or book by phone. */
@Module({ providers: [recordPhoneOrders, ...collectFields(sheetFields)] })
export class PhoneOrdersModule {}
