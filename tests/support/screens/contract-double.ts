import {
  createDispatch,
  type Bridge,
  type Contract,
  type DescribeError,
  type Emit,
  type Handlers,
} from '../../../src-enclave/common/ipc/contract.ts';

/** Creates a test double that connects both sides in one process, passing every message through JSON. */
export function createDouble<C extends Contract>(
  contract: C,
  handlers: Handlers<C>,
  describeError: DescribeError,
): { readonly bridge: Bridge; readonly emit: Emit<C> } {
  const dispatch = createDispatch(contract, handlers, describeError);
  const listeners = new Set<(name: string, payload: unknown) => void>();
  const copy = (value: unknown): unknown => (value === undefined ? undefined : JSON.parse(JSON.stringify(value)));
  return {
    bridge: {
      call: async (name, input) => copy(await dispatch(name, copy(input))),
      listen: (listener) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    emit: (name, payload) => {
      for (const listener of listeners) listener(String(name), copy(payload));
    },
  };
}
