// The address that plugins/inspector-worker.ts gives to shared/scan/worker.ts.
declare module 'virtual:inspector-worker' {
  const address: string;
  export default address;
}
