export { AddressRefused, type Channel, type Letter, type Receipt } from './channel';
export * from './channels';
export { isHookSecret } from './hook';
export { isMailServer } from './mail';
export { findLostMessageId } from './sms/africas-talking';
export { smsProviders, type SmsProvider } from './sms/providers';
export * from './text-message';
