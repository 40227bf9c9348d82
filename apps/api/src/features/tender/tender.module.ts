import { Module } from '@nestjs/common';
import { Bidding } from './bidding';
import { supplierRecordField } from './supplier-record';
import { tenderResolvers } from './tender.resolver';

/** Suppliers send sealed bids for a purchase. */
@Module({ providers: [...tenderResolvers, supplierRecordField, Bidding], exports: [Bidding] })
export class TenderModule {}
