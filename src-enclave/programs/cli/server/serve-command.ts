// Implements `cloister serve`, which runs the server enclave of a consortium's studies. Its log goes to stderr as one JSON object per line, and never
// includes the content of messages.

import { pino } from 'pino';
import { Failure } from '../../../common/base/failure.ts';
import { formatHostPort, type HostPort } from '../../../common/base/host-port.ts';
import { usualThreads } from '../../../common/options/threads.ts';
import { shelfBeside } from '../../../security/channel/pad-shelf.ts';
import { listeningAddress, serveStudy } from '../../../federation/server/serve-study.ts';
import { logLevels, type ServerLog } from '../../../federation/server/server-log.ts';
import { readNamedFile, readStudyFiles, type StudyFiles } from '../../../federation/server/study-files.ts';
import type { CliContext } from '../cli-context.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { providerOptionsOf } from './evidence-flags.ts';
import { requiredAddress, requiredText, optionalText } from '../read-flags.ts';
import { watchInterrupts } from '../interrupts.ts';
import { keepAwake } from '../keep-awake.ts';
import { withLocalTimes } from '../../../reports/local-time.ts';
import { sealFolder } from '../../../common/base/sealed-folders.ts';
import { folderKeySchema } from '../../../common/base/sealed-bytes.ts';
import { stateKeyVariable } from '../../../federation/server/stored-tensors.ts';
import { isPlainAtServer } from '../../../security/storage/plain-files.ts';
import { jsonOrNull } from '../../../common/base/json.ts';

/** The part of an invocation that serving needs. The server's image provides it without the rest of the command line. */
export type ServeInvocation = Invocation<Pick<CliContext, 'stderr' | 'interrupts' | 'exitNow' | 'cores' | 'storeRoot'>>;

function addressOf(given: GivenFlags, { server }: StudyFiles): HostPort {
  if (optionalText(given, 'listen') !== null || server === null) return requiredAddress(given, 'listen');
  return listeningAddress(server);
}

/**
 * Serves the study until the process is stopped.
 * @param file The file that the study office made for the operator. If null, `--study` names that file or the study's folder.
 * @throws Failure.
 */
export async function serve(file: string | null, { given, context, tell, print }: ServeInvocation): Promise<void> {
  const study = file ?? requiredText(given, 'study');
  const files = readStudyFiles(study);
  const policy = optionalText(given, 'policy');
  const policyBytes =
    policy === null ? files.policyBytes : readNamedFile(policy, 'the study’s attestation policy file');
  if (policyBytes === null) throw new Failure('option-invalid', '--policy is required.');
  const [cert, key] = [optionalText(given, 'tlsCert'), optionalText(given, 'tlsKey')];
  if ((cert === null) !== (key === null))
    throw new Failure('option-invalid', '--tls-cert and --tls-key must be used together.');
  const logger = pino({ base: { product: 'cloister' }, timestamp: pino.stdTimeFunctions.isoTime }, context.stderr);
  const log: ServerLog = (event, fields) => logger[logLevels[event]](fields, event);
  const state =
    optionalText(given, 'state') ?? (file === null ? requiredText(given, 'state') : `${files.terms.id}-server`);
  // Only a simulation sets this variable, when it starts its server.
  const stateKey = process.env[stateKeyVariable];
  sealFolder(state, folderKeySchema.nullable().parse(jsonOrNull(stateKey ?? '')), isPlainAtServer);
  await keepAwake();
  const serving = await serveStudy({
    files,
    policyBytes,
    state,
    evidence: optionalText(given, 'evidence') ?? (files.terms.isSimulated ? 'simulated' : null),
    provider: providerOptionsOf(given),
    address: addressOf(given, files),
    metricsAddress: optionalText(given, 'metrics') === null ? null : requiredAddress(given, 'metrics'),
    tls: cert === null || key === null ? null : { cert, key },
    pads: optionalText(given, 'pads') ?? shelfBeside(study),
    log,
    openServerLayers: async (terms, folder) => {
      // Only the server of a split study needs to load the engines and the model code.
      const { openServerLayers } = await import('../../../workflows/runs/split/server-layers-training.ts');
      const threads = usualThreads(context.cores);
      return await openServerLayers(terms, {
        storeRoot: context.storeRoot,
        threads,
        folder,
        log,
        keepsCheckpoint: stateKey !== undefined,
      });
    },
  });
  const { terms, address } = serving;
  tell(
    {
      kind: 'listening',
      host: address.host,
      port: address.port,
      study: terms.id,
      simulated: terms.isSimulated,
      ...(terms.unattested && { unattested: true }),
      metricsPort: serving.metricsAddress?.port ?? null,
    },
    `${terms.isSimulated ? 'SIMULATED. ' : ''}Serving ${terms.title} at ${formatHostPort(address)}${terms.unattested ? ', without attestation' : ''}. Press Ctrl-C to stop; progress is saved.`,
  );
  const watch = watchInterrupts(context, () => logger.info('stopping'));
  await new Promise<void>((resolve) => {
    if (watch.signal.aborted) resolve();
    else watch.signal.addEventListener('abort', () => resolve(), { once: true });
    // If another program started this one with an IPC channel, stop when that channel closes.
    if (process.connected) process.once('disconnect', resolve);
    else if (process.send !== undefined) resolve();
  });
  const { server, consortium } = serving;
  const sentence = server.status();
  const further = consortium.studies
    .slice(1)
    .map((one) => `${one.terms.title}: ${withLocalTimes(one.server.status())}`);
  const next = consortium.isFinished ? '' : ' To resume the study, start the server again with the same state folder.';
  await serving.close();
  watch.stop();
  print({ status: sentence }, [`Stopped. ${withLocalTimes(sentence)}${next}`, ...further]);
}
