import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as associationRecordFields from './association-record.fields';
import * as billsFields from './bills.fields';
import * as commitmentsFields from './commitments.fields';
import * as enterpriseFiguresFields from './enterprise-figures.fields';
import * as forecastsFields from './forecasts.fields';
import * as indicatorsFields from './indicators.fields';
import * as monthsFields from './months.fields';
import * as resultsFields from './results.fields';
import * as unpaidBillsFields from './unpaid-bills.fields';

/** Figures about participation, savings and reliability. */
@Module({
  providers: collectFields(
    associationRecordFields,
    billsFields,
    commitmentsFields,
    enterpriseFiguresFields,
    forecastsFields,
    indicatorsFields,
    monthsFields,
    resultsFields,
    unpaidBillsFields,
  ),
})
export class IndicatorsModule {}
