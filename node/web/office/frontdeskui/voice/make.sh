#!/bin/sh
# Makes the sound files of the call screen anew. Needs Debian's espeak-ng and lame.
# counter.Announcement.Sounds names the files that a call is made of.
set -eu
cd "$(dirname "$0")"
wave=$(mktemp)
trap 'rm -f "$wave"' EXIT

say() { # file, text
	espeak-ng -v id+f3 -s 135 -z -w "$wave" "$2"
	lame --quiet -t -m m --resample 16 -b 24 "$wave" "$1.mp3"
}

for word in ruang satu dua tiga lima tujuh delapan sembilan sepuluh puluh seratus ratus \
	a b c d e f g h i j k l m n o p q r s t u v w x y z; do
	say "$word" "$word"
done
say nomor "nomor antrean"
say silakan "silakan ke"

# Indonesian writes two vowels as e, and espeak-ng picks the wrong one in these words.
say empat "[[@mp'at]]"
say enam "[[@n'am]]"
say belas "[[b@l'as]]"
say sebelas "[[s@b@l'as]]"
say loket "[[l'okEt]]"
say meja "[[m'edZa]]"
say bengkel "[[b'ENkEl]]"
