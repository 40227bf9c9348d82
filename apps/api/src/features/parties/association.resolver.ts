// The API’s queries on the association, its clusters, members, people and suppliers.
import { ArgsType, Field } from '@nestjs/graphql';
import { IsBoolean, IsOptional } from 'class-validator';
import {
  associationShape,
  clusterShape,
  enterpriseShape,
  mandateShape,
  membershipSchema,
  personShape,
  plotShape,
  roleGrantShape,
  supplierContactsShape,
  supplierShape,
  type EnterpriseDocument,
} from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { enumOf, enumType, IdField, TextField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { PageArgs, IdArgs, SortedPageArgs } from '../../core/queries/arguments.graphql';
import { detailsOf } from '../../core/queries/details';
import { fieldOf, queryField } from '../../core/queries/fields';
import { entityQuery } from '../../core/queries/entities';
import {
  association,
  clusters,
  mandates,
  person,
  plots,
  roleGrants,
  supplierContacts,
  suppliers,
} from './association.queries';
import { enterpriseFilters, enterpriseOrders, enterprises } from './enterprise-list';
import { memberListChanges } from './member-list/changes.resolver';
import { memberImport } from './member-list/progress';

export const Association = objectType(associationShape);

export const Enterprise = objectType(enterpriseShape);
export const Cluster = objectType(clusterShape);
export const Supplier = objectType(supplierShape);
export const Person = objectType(personShape);

const EnterpriseOrder = enumType('EnterpriseOrder', 'An order of enterprises.', enterpriseOrders);
const EnterpriseFilter = enumType('EnterpriseFilter', 'What is true of some enterprises.', enterpriseFilters);
const SupplierOrder = enumType('SupplierOrder', 'An order of suppliers.', { NAME: enterpriseOrders.NAME });

@ArgsType()
class EnterprisesArgs extends SortedPageArgs {
  @Field(() => EnterpriseOrder, { nullable: true, description: 'The order. Absent for the order of registration.' })
  orderBy?: keyof typeof enterpriseOrders | null;

  @Field(() => EnterpriseFilter, {
    nullable: true,
    description: 'Only those of which this is true. For coordinators and treasurers.',
  })
  only?: keyof typeof enterpriseFilters | null;

  @IdField('Only those of this cluster.', { optional: true })
  clusterId?: string | null;

  @Field(() => enumOf(membershipSchema), { nullable: true, description: 'Only those with this membership.' })
  membership?: EnterpriseDocument['membership'] | null;

  @TextField(
    'Only those with this in their name, whatever the case and the accents. With `orderBy` or `byName`, coordinators and treasurers also find members by who speaks for them.',
  )
  search?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description: 'The same as `orderBy: NAME`.',
  })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  byName?: boolean | null;
}

@ArgsType()
class SuppliersArgs extends SortedPageArgs {
  @Field(() => SupplierOrder, { nullable: true, description: 'The order. Absent for the order of registration.' })
  orderBy?: 'NAME' | null;

  @TextField('Only those with this in their name, whatever the case and the accents.')
  search?: string | null;
}

export const associationResolvers = [
  memberListChanges,
  memberImport,
  queryField('association', association, {
    type: Association,
    description: 'An association in which the viewer has a role or a mandate.',
  }),
  fieldOf(Association, 'roles', roleGrants, {
    type: [objectType(roleGrantShape)],
    description: 'The people with roles.',
  }),
  queryField('clusters', clusters, {
    type: connectionType(Cluster, 'Cluster'),
    args: PageArgs,
    description: 'The clusters of an association.',
  }),
  queryField('suppliers', suppliers, {
    type: connectionType(Supplier, 'Supplier'),
    args: SuppliersArgs,
    description: 'The suppliers of an association.',
  }),
  detailsOf(Supplier, supplierContactsShape, supplierContacts),
  queryField('enterprises', enterprises, {
    type: connectionType(Enterprise, 'Enterprise'),
    args: EnterprisesArgs,
    description: 'The enterprises in an association’s register.',
  }),
  entityQuery('Enterprise', 'The enterprise with this id. Null if there is none that the viewer may see.'),
  fieldOf(Enterprise, 'mandates', mandates, {
    type: [objectType(mandateShape)],
    description:
      'The people with a mandate for it, including unconfirmed ones. Only for coordinators, treasurers and its delegates.',
  }),
  fieldOf(Enterprise, 'plots', plots, {
    type: [objectType(plotShape)],
    description: 'Where its harvest grows. Only for coordinators, treasurers, inspectors and its delegates.',
  }),
  queryField('person', person, {
    type: Person,
    args: IdArgs,
    description: 'A person. Only for coordinators and for the person themselves.',
  }),
];
