// A hook that returns the main process's state of the most recent batch prediction.

import { useEffect, useState } from 'react';
import type { PredictionState } from '../../../src-main/contract/index.ts';
import { api, listen } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';

export function usePrediction(): PredictionState | null {
  const [told, setTold] = useState<PredictionState | null>(null);
  useEffect(() => listen('models.predictionChanged', setTold), []);
  const { answer } = useCallResult(async () => await api.models.prediction());
  return told ?? answer;
}
