# SPDX-License-Identifier: GPL-3.0-or-later
# Uses Perl's Redis with the settings of the manual; see failover.py.

use v5.36;
use IO::Socket::SSL;
use JSON::PP;
use Redis;

my $settings = decode_json($ARGV[-1]);
my @nodes = map { join ":", @$_ } @{$settings->{sentinels}};
my %closed = $settings->{ca} ? (ssl => 1, %$settings{qw(username password)}) : ();
IO::Socket::SSL::set_client_defaults(SSL_ca_file => $settings->{ca}) if %closed;
my %options = (cnx_timeout => 1, read_timeout => 1, write_timeout => 1, %closed);
my $client = Redis->new(service => "ringmaster", sentinels => \@nodes, no_sentinels_list_update => 1, reconnect => 1,
    no_auto_connect_on_new => 1, on_connect => sub { $_[0]->role }, %options, map { ("sentinels_$_" => $options{$_}) } keys %options);

$| = 1;
for (my $number = 0;; ++$number) {
    next if eval {
        my $node = $client->info("ringmaster")->{node};
        $client->set("Perl", $number);
        say "served by $node" if $client->get("Perl") eq $number;
        1;
    };
    print $@;
    push @nodes, shift @nodes;
}
