/* The helper program of the nsm evidence provider (docs/server.md). */
/* cc -O2 -static -o nsm-helper nsm-helper.c */
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
struct part { uint64_t address, length; };
struct message { struct part request, response; };  /* struct nsm_raw of <linux/nsm.h> */
#define NSM_RAW _IOWR(0x0A, 0, struct message)      /* 0xC0200A00 */
static unsigned char request[256], response[0x3000];
static size_t used;
#define PUT(text) (memcpy(request + used, text, sizeof text - 1), used += sizeof text - 1)
static int put_hex(const char *hex, size_t length) { /* a CBOR byte string of 24 to 255 bytes */
  if (strlen(hex) != 2 * length) return 0;
  request[used++] = 0x58, request[used++] = (unsigned char)length;
  for (size_t i = 0; i < length; i++)
    if (sscanf(hex + 2 * i, "%2hhx", &request[used++]) != 1) return 0;
  return 1;
}
int main(int count, char **given) {
  static const unsigned char head[] = "\xa1\x6b" "Attestation" "\xa1\x68" "document" "\x59";
  if (count != 5 || strcmp(given[1], "--user-data") || strcmp(given[3], "--nonce")) return 2;
  PUT("\xa1\x6b" "Attestation" "\xa3\x69" "user_data");
  if (!put_hex(given[2], 64)) return 2;
  PUT("\x65" "nonce");
  if (!put_hex(given[4], 32)) return 2;
  PUT("\x6a" "public_key" "\xf6"); /* null */
  struct message message = {{(uintptr_t)request, used}, {(uintptr_t)response, sizeof response}};
  int device = open("/dev/nsm", O_RDWR);
  if (device < 0 || ioctl(device, NSM_RAW, &message) != 0) return perror("/dev/nsm"), 1;
  size_t at = sizeof head - 1;
  if (message.response.length < at + 2 || memcmp(response, head, at) != 0) return 1; /* {"Error": ...} */
  size_t length = (size_t)response[at] << 8 | response[at + 1];
  if (length > message.response.length - at - 2) return 1;
  return fwrite(response + at + 2, 1, length, stdout) != length || fflush(stdout) != 0;
}
