import * as domain from '@jointly/domain';
import { testAssociation } from '@jointly/domain/testing';
import type { Play } from '../play';

export const saleOf = ({ world }: Play, saleId: string): domain.Sale =>
  world.state(domain.jointSaleStream(testAssociation, saleId));
