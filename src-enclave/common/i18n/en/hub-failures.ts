// The English error messages about adding a model, above all from a model hub.

export const hubFailures = {
  builtInNotRemovable: '{{name}} is built in and cannot be removed. You can remove only models that you added.',
  addingCancelled: 'Adding the model was cancelled.',
  enclaveClosing: 'The enclave process is shutting down.',
  hubSeveralGgufs: '{{repo}} contains {{files}} GGUF files. Specify which file to use: {{names}}.',
  hubFileNeeded:
    '{{repo}} has no {{name}}, which is needed to use its weights. Choose a model in transformers format, or a GGUF file.',
  hubIndexUnreadable: 'The index of weight files in {{repo}} cannot be read. Choose another model.',
  hubIndexIncomplete:
    'The index of weight files in {{repo}} lists a file that is not on the hub. Choose another model or revision.',
  hubOnlyGgufByName: 'Only GGUF files can be chosen by name. Omit the file name to download the whole model.',
  hubNoSuchFile: '{{repo}} has no file with that name. {{choice}}',
  hubNoGgufs: 'It has no GGUF files.',
  hubGgufs: 'Its GGUF files are: {{names}}.',
  hubSplitGguf: 'GGUF models that are split into several files are not supported. Choose a single-file model.',
  hubPickled:
    '{{repo}} has its weights only in an unsupported pickle format. Choose a model with safetensors, GGUF or pytorch_model.bin (from which Cloister reads only the tensors).',
  hubNoWeights: '{{repo}} contains neither model.safetensors nor a GGUF file. Choose a model in one of these formats.',
  hubFileTooLarge: '{{name}} is too large for this kind of file ({{size}}). Choose another model.',
  hubChecksumDiffers:
    "{{name}} does not match the hub's checksum, so it was deleted. Try again. If this happens again, the hub or a proxy is altering files.",
  hubSizeDiffers:
    '{{name}} does not have the size that the hub lists. Try again. If this happens again, the hub or a proxy is altering files.',
  hubDownloadLost: 'The connection was lost while downloading {{name}}. Try again to resume the download.',
  hubAlreadyDownloading:
    'Another Cloister process is already downloading {{repo}}. Wait until it has added the model, or stop it and try again.',
  hubTokenInvalid: 'The access token for the model hub contains invalid characters. Copy the token again.',
  hubOfflineSet:
    "HF_HUB_OFFLINE is set, and this computer's hub cache has no complete copy of {{repo}}. Unset HF_HUB_OFFLINE to download the model.",
  hubRedirectsEndlessly: 'The model hub {{host}} redirected too many times. Try again later.',
  hubResponseInvalid:
    "The model hub {{host}} returned {{what}}. Check the hub's address, and whether a proxy is intercepting the request.",
  hubRedirectInsecure:
    "The model hub {{host}} redirected to an insecure address. Check the hub's address, and whether a proxy is intercepting the request.",
  hubProxyLogin:
    'The proxy requires a user name and password. In the installed app, enter them in Settings › Proxy. On the command line, set HTTPS_PROXY=http://name:password@proxy:port, and write any @ in the name or password as %40.',
  hubTokenTooNarrow:
    'The access token does not have permission to read {{repo}}. In the token\'s settings on the hub, enable "read access to contents of all public gated repos you can access", or use a token of type "read".',
  hubUnavailable:
    'The model hub is temporarily unavailable (status {{status}}). Try again later to resume the download.',
  hubRejected:
    "The model hub rejected the request for {{repo}} (status {{status}}). Check the hub's address and the model's name.",
  hubCertificate:
    'The certificate of {{host}} could not be verified. If your network inspects encrypted traffic, install its root certificate on this computer (for the command line, set NODE_EXTRA_CA_CERTS).',
  hubLicenceNeeded: 'To download {{repo}}, you must accept its licence. Accept the licence at {{page}}{{account}}.',
  hubWithTokenOwner: ' with the account that owns the access token',
  hubWithNewToken: ' and provide an access token for your account',
  hubBlocked:
    'Access to {{repo}} was refused (status 403). A mirror may not offer this model, or a proxy may block it. Check {{page}} and any access token, ask the operator, or add the model from a folder.',
  hubDenied:
    'The hub denied access to {{repo}}. The access token may have expired or may lack access, or the model may not exist. Check the token and {{page}}.',
  hubDeniedWithoutToken:
    'The hub denied access to {{repo}} without an access token. The model is private or does not exist, or a mirror does not offer it. Check the name and {{page}}, or provide an access token.',
  hubRevisionMissing: '{{repo}} has no revision {{revision}} on the hub. Specify an existing branch, tag or commit.',
  hubFileMissing: "{{repo}} has no file {{file}} on the hub. Check the file name on the model's page.",
  hubModelMissing: "The hub has no model {{repo}}{{orRevision}}. Check the name on the model's page.",
  hubOrRevision: ', or the model has no revision {{revision}}',
  hubSilent:
    '{{host}} has not responded for {{seconds}} seconds. Check the network, then try again to resume the download.',
  hubUnreachable:
    "{{host}} cannot be reached, or the connection was lost. Check the network, the proxy and the hub's address, then try again to resume the download.",
  hubRevisionInvalid: '{{revision}} is not a valid revision. Specify a branch, tag or commit.',
  hubOtherHost:
    "This address does not belong to the model hub {{hub}}. Enter the address of a model's page on that hub, or the model's name as org/name.",
  hubOtherKindOfPage: "This is the address of a {{kind}}. Enter the address of a model's page.",
  hubNotModelPage: "This address is not a model's page. Enter {{repo}} instead.",
  hubNotFilePage: 'This address does not point to a file in {{repo}}. Enter {{repo}} instead.',
  hubAddressInvalid: "This address is not valid. Enter the model's name as org/name.",
  hubNameInvalid:
    "{{name}} is not a valid name for a model on the hub. Enter the name as org/name, as shown on the model's page.",
  hubMirrorInvalid:
    'The address of the model hub is not valid. It must begin with https:// and contain no user name, password or query. http:// is allowed only for this computer (127.0.0.1, localhost).',
} as const;
