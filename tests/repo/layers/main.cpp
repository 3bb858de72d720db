// SPDX-License-Identifier: GPL-3.0-or-later
// The check is that the program links; see CMakeLists.txt.
int main() {}
